package io.jenkins.plugins.greyrelease.release;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Specifies which requests go to the new version during a release.
 *
 * @param setsRoutes whether the release sets the weights of routes; if not, Services spread requests over all pods
 * @param routes the routes whose weights are set, such as {@code HTTPRoute/cart}; if empty, all routes that point to a
 *     Service of the app
 * @param weights the new version's share in tenths of a percent, one per batch; if empty, the share of traffic equals
 *     the share of pods
 * @param match requests that always go to the new version, each {@code header X-Canary: yes} or {@code query canary: 1}
 * @param usersBy the source of the user ID, {@code header X-User-Id} or {@code cookie uid}; empty if there is none
 * @param hexadecimal whether the IDs end in hexadecimal digits
 * @param usersHashed whether the IDs are arbitrary strings, which are hashed by the proxies. This field is separate
 *     from {@code hexadecimal} because plan hashes and records contain the field names; see {@link #ids}
 * @param usersShare the percentage of users on the new version, one per batch
 * @param mirror the percentage of requests that are mirrored to the new version. The responses to mirrored requests are
 *     discarded
 * @param switches whether all requests switch to the new version at once. Until all checks have passed, the new version
 *     then gets no requests
 * @param marksLane the value of {@link #LANE_HEADER} to set on requests for the new version. The header is removed from
 *     all other requests. Empty unless the app is the entry of a lane
 * @param followsLane the value of {@link #LANE_HEADER} that selects the new version. Empty unless the app follows a
 *     lane
 */
public record TrafficPolicy(
        boolean setsRoutes,
        List<String> routes,
        List<Integer> weights,
        List<String> match,
        String usersBy,
        boolean hexadecimal,
        boolean usersHashed,
        List<Integer> usersShare,
        int mirror,
        boolean switches,
        String marksLane,
        String followsLane) {

    /** The header that tells the routes of a release group to choose the new version. */
    public static final String LANE_HEADER = "X-Grey-Lane";

    public static final TrafficPolicy DEFAULT = of(false, List.of(), List.of());

    /** 100 % in the unit of {@link #weights}. */
    public static final int ALL = 1000;

    public TrafficPolicy {
        routes = List.copyOf(routes);
        weights = List.copyOf(weights);
        match = List.copyOf(match);
        usersShare = List.copyOf(usersShare);
    }

    /** @deprecated kept for compiled extensions; use {@link #of} */
    @Deprecated
    public TrafficPolicy(
            boolean setsRoutes,
            List<String> routes,
            List<Integer> weights,
            List<String> match,
            String usersBy,
            boolean hexadecimal,
            boolean usersHashed,
            List<Integer> usersShare,
            int mirror,
            boolean switches) {
        this(
                setsRoutes,
                routes,
                weights,
                match,
                usersBy,
                hexadecimal,
                usersHashed,
                usersShare,
                mirror,
                switches,
                "",
                "");
    }

    /** Returns the policy of an app that gets only the marked requests of a lane, until it is promoted. */
    public static TrafficPolicy following(String lane, List<String> routes) {
        List<String> match = List.of("header " + LANE_HEADER + ": " + lane);
        return new TrafficPolicy(true, routes, List.of(0), match, "", false, false, List.of(), 0, false, "", lane);
    }

    /** Returns a copy for the entry of a lane. */
    public TrafficPolicy marking(String lane, List<String> ownRoutes) {
        return new TrafficPolicy(
                true,
                ownRoutes,
                weights,
                match,
                usersBy,
                hexadecimal,
                usersHashed,
                usersShare,
                mirror,
                switches,
                lane,
                "");
    }

    public boolean isInLane() {
        return !marksLane.isEmpty() || !followsLane.isEmpty();
    }

    /** Returns a policy for all routes, without routing by user. */
    public static TrafficPolicy of(boolean setsRoutes, List<Integer> weights, List<String> match) {
        return new TrafficPolicy(setsRoutes, List.of(), weights, match, "", false, false, List.of(), 0, false, "", "");
    }

    /** Returns a blue-green copy of this policy. */
    public TrafficPolicy switching() {
        return new TrafficPolicy(
                true,
                routes,
                weights,
                match,
                usersBy,
                hexadecimal,
                usersHashed,
                usersShare,
                mirror,
                true,
                marksLane,
                followsLane);
    }

    /** Returns a copy in which the routes of the app's own namespace are named without that namespace. */
    public TrafficPolicy forAppIn(String namespace) {
        List<String> names = routes.stream()
                .map(route -> RouteName.of(route).forAppIn(namespace).toString())
                .toList();
        return new TrafficPolicy(
                setsRoutes,
                names,
                weights,
                match,
                usersBy,
                hexadecimal,
                usersHashed,
                usersShare,
                mirror,
                switches,
                marksLane,
                followsLane);
    }

    /** Returns the format of the user IDs. */
    public UserIds ids() {
        if (usersHashed) {
            return UserIds.TEXT;
        }
        return hexadecimal ? UserIds.HEXADECIMAL : UserIds.DECIMAL;
    }

    /**
     * Whether the release sets the weights of the given route, which has a name such as {@code HTTPRoute/cart}. A route
     * in another namespace must be listed.
     */
    public boolean sets(String route) {
        return routes.isEmpty() ? RouteName.of(route).namespace().isEmpty() : routes.contains(route);
    }

    /**
     * Whether the new version's share of requests can differ from its share of pods. If so, all old pods must keep
     * running until the release ends.
     */
    public boolean isApart() {
        return switches || !weights.isEmpty() || !usersShare.isEmpty() || isInLane();
    }

    /** Formats a share given in tenths of a percent, such as {@code 0.5 %}. */
    public static String percent(int share) {
        return share % 10 == 0 ? share / 10 + " %" : share / 10 + "." + share % 10 + " %";
    }

    /** Formats a share given as a fraction from 0 to 1. */
    public static String fractionAsPercent(double fraction) {
        return percent((int) Math.round(fraction * ALL));
    }

    /**
     * Describes the options that are set. The text is shown in plans and approval requests. Example:
     * {@code weights 5 %, 100 %; match header X-Canary: yes}.
     */
    public String describe() {
        if (!followsLane.isEmpty()) {
            return "only requests with the header " + LANE_HEADER + ": " + followsLane + " reach the new version";
        }
        List<String> parts = new ArrayList<>();
        if (switches) {
            parts.add("all traffic switches to the new version after the check");
        } else if (weights.isEmpty()) {
            parts.add("weights proportional to the pod counts");
        } else {
            parts.add("weights " + weights.stream().map(TrafficPolicy::percent).collect(Collectors.joining(", ")));
        }
        match.forEach(each -> parts.add("match " + each));
        if (!usersShare.isEmpty()) {
            parts.add("share of users (identified by " + usersBy + ") "
                    + usersShare.stream().map(share -> share + " %").collect(Collectors.joining(", ")));
        }
        if (mirror > 0) {
            parts.add("mirror " + mirror + " %");
        }
        if (!marksLane.isEmpty()) {
            parts.add("requests for the new version get the header " + LANE_HEADER + ": " + marksLane);
        }
        return String.join("; ", parts);
    }
}
