package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the problems within one route that prevent the requested traffic split. Each message includes a fix. */
final class RuleProblems {
    private final RuleRoute route;
    private final Route original;
    private final Division division;
    private final Set<String> problems = new LinkedHashSet<>();

    RuleProblems(RuleRoute route, Division division) {
        this.route = route;
        this.original = route.original();
        this.division = division;
    }

    List<String> all() {
        limits();
        if (!route.requestRules().isEmpty()) {
            options();
        }
        route.appRules().forEach(this::weights);
        for (JsonNode rule : route.requestRules()) {
            conditions(rule);
            if (division.mirror() > 0) {
                mirror(rule);
            }
        }
        return List.copyOf(problems);
    }

    private void add(String problem) {
        problems.add(route.name() + " " + problem);
    }

    private void limits() {
        int rules = route.size(division);
        if (rules > RuleRoute.MAX_RULES && !original.format().isInOrder()) {
            add("would have " + rules
                    + " rules after the rules for 'match' and 'users' are added, but a route can have at most "
                    + RuleRoute.MAX_RULES + ". Remove 'match' and 'users', or split the route");
        }
    }

    private void options() {
        boolean isGrpc = route.kind().equals(Kind.GRPC_ROUTE);
        boolean byQuery = division.match().stream().anyMatch(RequestMatch::isQuery);
        if (byQuery && isGrpc) {
            add("cannot match a query parameter, because gRPC calls have no query parameters."
                    + " Use a header in 'match', or list only the other routes in 'routes'");
        } else if (byQuery && division.users().isPresent() && !original.format().isInOrder()) {
            add(
                    "cannot combine a query parameter in 'match' with 'users', because the header rule for 'users' would take precedence over the query rule for 'match'. Use a header or a cookie in 'match', or remove 'users'");
        }
        if (division.users().filter(UserShare::isInBody).isPresent()) {
            add(
                    "cannot identify users by the request body. Only proxies that read"
                            + " their rules from a ConfigMap can do so. List only that ConfigMap in 'routes', or use a header or a cookie in 'users'");
        }
        if (division.users().filter(UserShare::isHashed).isPresent()) {
            add(
                    "cannot hash user IDs, which is required when 'ids' is 'text'. Only proxies that read their rules from a ConfigMap support hashing. List only that ConfigMap in 'routes'. Alternatively, remove 'ids' and identify the users by IDs that end in digits");
        }
        if (!division.mark().isEmpty() && isGrpc) {
            add(
                    "cannot be the entry of a traffic lane, because Gateways do not report whether they can set a header for one"
                            + " backend of a GRPCRoute. List only the other routes in 'routes'");
        }
        if (route.requestRules().stream().flatMap(this::reservedForLane).anyMatch(RuleProblems::usesLaneHeader)) {
            add("already uses the header " + TrafficPolicy.LANE_HEADER
                    + " in a rule for this app. Remove it, because that header is reserved for traffic lanes");
        }
        if (division.mirror() > 0 && isGrpc) {
            add("cannot be used with 'mirror', because Gateways do not report whether"
                    + " they support mirroring for GRPCRoutes. Remove 'mirror', or list only"
                    + " the other routes in 'routes', such as 'HTTPRoute/NAME'");
        }
    }

    /**
     * Returns the parts of a rule that must not use the lane header. Every release removes that header from the backend
     * references when it restores the route.
     */
    private Stream<? extends JsonNode> reservedForLane(JsonNode rule) {
        boolean isInLane = !division.mark().isEmpty()
                || division.match().stream().anyMatch(match -> match.name().equals(TrafficPolicy.LANE_HEADER));
        return isInLane ? Stream.of(rule) : route.appRefs(rule).stream();
    }

    private static boolean usesLaneHeader(JsonNode part) {
        return part.toString()
                .toLowerCase(Locale.ROOT)
                .contains('"' + TrafficPolicy.LANE_HEADER.toLowerCase(Locale.ROOT) + '"');
    }

    private void weights(JsonNode rule) {
        route.otherReleaseIn(rule)
                .ifPresent(release -> add("has a rule that routes to both this app and another app, and release "
                        + release + " of the other app is already splitting that rule's"
                        + " traffic. Wait until that release has ended"));
        long scale = RouteRules.scale(original, rule);
        if (route.appRefs(rule).stream().anyMatch(ref -> original.weight(rule, ref) * scale < RouteRules.SCALE)) {
            add(
                    "has a rule whose backend weights differ so much that the app's share of the traffic cannot be split in steps of 0.1 %. Reduce all weights of the rule to 1000 or less");
        }
    }

    private void conditions(JsonNode rule) {
        for (RouteRules.Pinned pinned : PinnedRequests.of(division)) {
            boolean collides = JsonTrees.items(original.matches(rule))
                    .flatMap(match -> original.format().conditions(match).stream())
                    .anyMatch(pinned.match()::hasSameName);
            if (collides) {
                add(
                        "already has a condition on " + pinned.match().describe()
                                + " in a rule for this app, and a rule cannot have two conditions on the same header or parameter. Use a different header in 'match' and 'users'");
            }
        }
    }

    private void mirror(JsonNode rule) {
        if (rule.has("mirror")) {
            add("already mirrors requests with its 'mirror' field, and Istio does not"
                    + " allow a second mirror alongside that field. Move the existing mirror to"
                    + " the 'mirrors' list, or remove 'mirror' from the release");
        }
        List<String> others = RouteConflicts.otherBackends(route, rule);
        if (!others.isEmpty()) {
            add(
                    "has a rule that also routes to " + String.join(", ", others)
                            + ", and 'mirror' would also send this app copies of the requests for those backends. Remove 'mirror'");
        }
    }
}
