package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Splits the backend references in a route. Each reference to the app becomes two references: one for the pods of the
 * old version, and one for the pods of the new version.
 *
 * <p>Changes by other clients are kept: {@link #joined} reads the current rules and undoes only what {@link #divided}
 * did.
 *
 * <p>Example: with 5 % for the new version, a reference {@code cart} of weight 1 becomes {@code cart-stable-x7f2} of
 * weight 950 and {@code cart-canary-x7f2} of weight 50. Another reference in that rule, {@code old-cart} of weight 2,
 * gets 2000.
 */
final class RouteRules {
    /** Weights are multiplied by this factor, so that a tenth of a percent is a whole number. */
    static final int SCALE = TrafficPolicy.ALL;

    /** The highest weight that the Gateway API allows. */
    private static final int MAX_WEIGHT = 1_000_000;

    private static final String WEIGHT = "weight";

    private final VersionNames names;

    RouteRules(VersionNames names) {
        this.names = names;
    }

    /** The rules of a route after the traffic split, and the {@link RouteNote} that records the changes. */
    record Divided(ArrayNode rules, RouteNote note) {}

    /** Requests that go to a fixed version regardless of the weights. */
    record Pinned(HeaderMatch match, Track to) {}

    /**
     * Returns those backend references of a rule that send requests to the app. The rule must be one that the release
     * has not split. References with weight 0 receive no requests and are excluded.
     */
    List<ObjectNode> appRefs(Route route, JsonNode rule) {
        return route.refs(rule).stream()
                .filter(ref -> isAppRef(route, rule, ref))
                .toList();
    }

    private boolean isAppRef(Route route, JsonNode rule, JsonNode ref) {
        return route.weight(rule, ref) > 0
                && route.target(ref)
                        .filter(names::includes)
                        .filter(target -> Route.isForRequests(rule) || splitsConnectionsTo(route, target))
                        .isPresent();
    }

    /**
     * Whether the route's tcp and tls rules for this target are split. If the route also has HTTP rules for the app,
     * only the targets of those rules count. Another Service of the app might be impossible to split, for example
     * because it is shared with a neighbour, and that must not prevent a release by HTTP rules.
     */
    private boolean splitsConnectionsTo(Route route, Target target) {
        List<Target> ofRequests = JsonTrees.items(route.rules())
                .filter(Route::isForRequests)
                .flatMap(rule -> route.refs(rule).stream().filter(ref -> route.weight(rule, ref) > 0))
                .flatMap(ref -> route.target(ref).stream())
                .map(each -> new Target(names.origin(each.service()), each.subset()))
                .filter(names::includes)
                .toList();
        return ofRequests.isEmpty() || ofRequests.contains(target);
    }

    /** The new version's share in the first split rule, in tenths of a percent, or empty if no rule is split. */
    OptionalInt share(Route route) {
        for (JsonNode rule : new AddedRules(route, names).others()) {
            long all = 0;
            long canary = 0;
            for (ObjectNode ref : route.refs(rule)) {
                Optional<Track> track = track(route, ref);
                all += track.isPresent() ? route.weight(rule, ref) : 0;
                canary += track.equals(Optional.of(Track.CANARY)) ? route.weight(rule, ref) : 0;
            }
            if (all > 0) {
                return OptionalInt.of((int) Math.round((double) SCALE * canary / all));
            }
        }
        return OptionalInt.empty();
    }

    private Optional<Track> track(Route route, JsonNode ref) {
        return route.target(ref).flatMap(target -> names.track(target.service()));
    }

    /** Returns the rules with the given split applied. */
    Divided divided(Route route, Division division) {
        List<Pinned> pinned = PinnedRequests.of(division);
        ArrayNode rules = route.rules().arrayNode();
        ArrayNode last = route.rules().arrayNode();
        List<String> added = new ArrayList<>();
        List<RouteNote.Weights> weights = new ArrayList<>();
        for (JsonNode rule : joined(route)) {
            if (appRefs(route, rule).isEmpty()) {
                rules.add(rule);
                continue;
            }
            for (Pinned each : Route.isForRequests(rule) ? pinned : List.<Pinned>of()) {
                ObjectNode copy = matching(route, rule, each, division);
                added.add(route.fingerprint(copy));
                // In the Gateway API, append the copy at the end. If two rules are equally specific, the first one
                // wins, and that must be the user's rule.
                (route.format().isInOrder() ? rules : last).add(copy);
            }
            ObjectNode divided = divided(route, rule, division);
            weights.add(
                    new RouteNote.Weights(route.fingerprint(rule), weightsOf(route, rule), weightsOf(route, divided)));
            rules.add(divided);
        }
        int users = division.users().map(UserShare::percent).orElse(0);
        return new Divided(rules.addAll(last), new RouteNote(added, weights, users));
    }

    private static List<Integer> weightsOf(Route route, JsonNode rule) {
        return route.refs(rule).stream()
                .map(ref -> ref.path(WEIGHT).asInt(RouteNote.Weights.OMITTED))
                .toList();
    }

    /**
     * Returns the factor by which the weights of a rule are multiplied. The factor is {@link #SCALE}, or less if a
     * weight would exceed {@link #MAX_WEIGHT}.
     */
    static int scale(Route route, JsonNode rule) {
        int maxWeight = route.refs(rule).stream()
                .mapToInt(ref -> route.weight(rule, ref))
                .max()
                .orElse(0);
        return Math.max(1, Math.min(SCALE, MAX_WEIGHT / Math.max(1, maxWeight)));
    }

    private ObjectNode divided(Route route, JsonNode rule, Division division) {
        int scale = scale(route, rule);
        ObjectNode copy = rule.deepCopy();
        ArrayNode refs = copy.putArray(route.format().refs());
        for (ObjectNode ref : route.refs(rule)) {
            int weight = route.weight(rule, ref) * scale;
            if (isAppRef(route, rule, ref)) {
                int canary = (int) ((long) weight * division.share() / SCALE);
                refs.add(marked(route, rule, ref, Track.STABLE, division).put(WEIGHT, weight - canary));
                refs.add(marked(route, rule, ref, Track.CANARY, division).put(WEIGHT, canary));
            } else {
                refs.add(weight == 0 ? ref.deepCopy() : ref.deepCopy().put(WEIGHT, weight));
            }
        }
        if (division.share() < TrafficPolicy.ALL && Route.isForRequests(rule)) {
            mirror(route, rule, copy, division);
        }
        return copy;
    }

    private void mirror(Route route, JsonNode rule, ObjectNode copy, Division division) {
        if (division.mirror() > 0) {
            route.format().mirror(copy, to(route, appRefs(route, rule).get(0), Track.CANARY), division.mirror());
        }
    }

    /**
     * Copies a rule for the requests that go to a fixed version. References to other apps keep their share of those
     * requests.
     */
    private ObjectNode matching(Route route, JsonNode rule, Pinned pinned, Division division) {
        ObjectNode copy = rule.deepCopy();
        if (!route.format().isInOrder()) {
            // Remove the rule name, because the Gateway API requires unique names. In Istio the copy keeps the name,
            // because duplicates are allowed and EnvoyFilters select rules by name.
            copy.remove("name");
        }
        ArrayNode matches = copy.putArray(route.format().matches());
        for (JsonNode match : route.matches(rule)) {
            ObjectNode narrower = match.deepCopy();
            route.format().addCondition(narrower, pinned.match());
            matches.add(narrower);
        }
        ArrayNode refs = copy.putArray(route.format().refs());
        for (ObjectNode ref : route.refs(rule)) {
            refs.add(isAppRef(route, rule, ref) ? marked(route, rule, ref, pinned.to(), division) : ref.deepCopy());
        }
        if (pinned.to() == Track.STABLE) {
            mirror(route, rule, copy, division);
        }
        return copy;
    }

    /** Like {@link #to}, with the lane header if the app is the entry of a lane. */
    private ObjectNode marked(Route route, JsonNode rule, ObjectNode ref, Track track, Division division) {
        ObjectNode generated = to(route, ref, track);
        if (!division.mark().isEmpty() && Route.isForRequests(rule)) {
            route.format().mark(generated, track == Track.CANARY ? division.mark() : "");
        }
        return generated;
    }

    private ObjectNode to(Route route, ObjectNode ref, Track track) {
        return route.format().to(ref, names.of(route.target(ref).orElseThrow().service(), track));
    }

    /** Returns the rules with the release's changes undone. */
    ArrayNode joined(Route route) {
        AddedRules added = new AddedRules(route, names);
        List<RouteNote.Weights> noted =
                new ArrayList<>(RouteNote.of(route.object(), names.release()).divided());
        ArrayNode joined = route.rules().arrayNode();
        for (JsonNode rule : added.others()) {
            ObjectNode copy = rule.deepCopy();
            if (!added.tracks(rule).isEmpty()) {
                List<ObjectNode> refs = merged(route, rule);
                take(noted, route, rule)
                        .filter(before -> before.size() == refs.size())
                        .ifPresentOrElse(before -> restore(refs, before), () -> unscale(route, refs));
                copy.putArray(route.format().refs()).addAll(refs);
            }
            route.format().unmirror(copy, ref -> track(route, ref).isPresent());
            joined.add(copy);
        }
        return joined;
    }

    /**
     * Finds a rule's original weights in the note and removes that entry from the list. An entry is used only if the
     * rule still has the weights that the release wrote. Entries are normally looked up by the fingerprint of the
     * rule's match conditions. If a user has edited those conditions, the method instead uses an entry whose
     * fingerprint belongs to none of the current rules.
     */
    private static Optional<List<Integer>> take(List<RouteNote.Weights> noted, Route route, JsonNode rule) {
        String matches = route.fingerprint(rule);
        List<RouteNote.Weights> candidates = noted.stream()
                .filter(each -> each.after().equals(weightsOf(route, rule)))
                .toList();
        Optional<RouteNote.Weights> found = candidates.stream()
                .filter(each -> each.matches().equals(matches))
                .findFirst()
                .or(() -> candidates.stream()
                        .filter(each -> !hasMatches(route, each.matches()))
                        .findFirst());
        found.ifPresent(noted::remove);
        return found.map(RouteNote.Weights::before);
    }

    private static boolean hasMatches(Route route, String fingerprint) {
        return JsonTrees.items(route.rules())
                .anyMatch(rule -> route.fingerprint(rule).equals(fingerprint));
    }

    /** The references of a rule, with each pair of generated Services replaced by the app's original Service. */
    private List<ObjectNode> merged(Route route, JsonNode rule) {
        List<ObjectNode> merged = new ArrayList<>();
        List<ObjectNode> remaining = new ArrayList<>(route.refs(rule));
        while (!remaining.isEmpty()) {
            ObjectNode ref = remaining.remove(0);
            Optional<Track> track = track(route, ref);
            if (track.isEmpty()) {
                merged.add(ref.deepCopy());
                continue;
            }
            ObjectNode own = originalRef(route, ref);
            Optional<ObjectNode> partner = remaining.stream()
                    .filter(other -> track(route, other)
                            .filter(its -> its != track.get())
                            .isPresent())
                    .filter(other -> originalRef(route, other).equals(own))
                    .findFirst();
            partner.ifPresent(remaining::remove);
            merged.add(own.put(
                    WEIGHT,
                    route.weight(rule, ref)
                            + partner.map(other -> route.weight(rule, other)).orElse(0)));
        }
        return merged;
    }

    /** Converts a generated reference back into a reference to the app's original Service. The result has no weight. */
    private ObjectNode originalRef(Route route, ObjectNode ref) {
        ObjectNode own = route.format()
                .to(ref, names.origin(route.target(ref).orElseThrow().service()));
        own.remove(WEIGHT);
        route.format().unmark(own);
        return own;
    }

    private static void restore(List<ObjectNode> refs, List<Integer> weights) {
        for (int i = 0; i < refs.size(); i++) {
            if (weights.get(i) == RouteNote.Weights.OMITTED) {
                refs.get(i).remove(WEIGHT);
            } else {
                refs.get(i).put(WEIGHT, weights.get(i));
            }
        }
    }

    /**
     * Undoes the scaling of the weights in a rule that a user has edited. The weights are divided by {@link #SCALE}
     * only if all of them are multiples of it, because otherwise their ratio would change.
     */
    private static void unscale(Route route, List<ObjectNode> refs) {
        if (refs.stream().allMatch(ref -> route.format().weight(ref, false) % SCALE == 0)) {
            refs.stream()
                    .filter(ref -> ref.has(WEIGHT))
                    .forEach(ref -> ref.put(WEIGHT, ref.get(WEIGHT).asInt() / SCALE));
        }
        if (route.format().isInOrder()
                && refs.size() == 1
                && refs.get(0).path(WEIGHT).asInt() == 1) {
            // Remove the weight. An Istio rule with a single destination needs no weight, so the original rule probably
            // did not have one.
            refs.get(0).remove(WEIGHT);
        }
    }
}
