package io.jenkins.plugins.greyrelease.release.traffic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds conflicts between the routes whose traffic a release splits and other routes, policies and ReferenceGrants.
 * Preflight runs these checks, and the release repeats them, because users can edit routes at any time.
 *
 * @param all all routes that the release has read
 * @param divided the routes whose traffic the release splits
 */
public record RouteConflicts(List<TrafficRoute<?>> all, List<TrafficRoute<?>> divided, TrafficObjects objects) {
    public RouteConflicts {
        all = List.copyOf(all);
        divided = List.copyOf(divided);
    }

    /**
     * Returns the problems that prevent this traffic split, each with a suggested fix. The list is always empty for a
     * route type that an extension provides. An extension's {@link TrafficRoute#problems} is allowed to assume that the
     * route is not split yet, so only preflight calls that method.
     */
    public List<String> of(TrafficRoute<?> route, Division division) {
        if (!(route instanceof RuleRoute rules)) {
            return List.of();
        }
        Set<String> problems = new LinkedHashSet<>(route.problems(division));
        new ReferenceGrants(objects.grants()).problem(rules).ifPresent(problems::add);
        for (RouteRules.Pinned pinned : PinnedRequests.of(division)) {
            attachedPolicies(rules).forEach(problems::add);
            for (TrafficRoute<?> each : all) {
                if (each instanceof RuleRoute other && other.kind().equals(rules.kind())) {
                    outranked(rules, other, pinned.match()).ifPresent(problems::add);
                    delegation(rules, other, pinned.match()).ifPresent(problems::add);
                }
            }
        }
        return List.copyOf(problems);
    }

    private Optional<String> outranked(RuleRoute route, RuleRoute other, HeaderMatch added) {
        boolean isInterchangeable = divided.contains(other) && !hasPolicy(route) && !hasPolicy(other);
        return RulePrecedence.outranked(route, other, isInterchangeable, added).stream()
                .mapToObj(index -> {
                    Route original = other.original();
                    List<String> backends =
                            otherBackends(other, original.rules().get(index));
                    return route.name() + " needs an additional rule that matches " + added.describe()
                            + ". The new rule would take precedence over rule " + (index + 1) + " of " + other.name()
                            + (backends.isEmpty() ? "" : " (to " + String.join(", ", backends) + ")")
                            + " and receive some of that rule's requests. Use 'weights' without 'match'"
                            + " and 'users', or give the two rules different paths";
                })
                .findFirst();
    }

    /** Whether a policy attaches to the whole route. */
    private boolean hasPolicy(RuleRoute route) {
        return objects.policies().stream().anyMatch(policy -> policy.appliesToRule(route.object(), ""));
    }

    /**
     * Reports a conflict with a root VirtualService that delegates to this route. There is a conflict if the delegating
     * rule has a condition on a header that the release also needs. Istio drops a rule of the delegate VirtualService
     * if that rule and the root have different conditions on the same header.
     */
    private static Optional<String> delegation(RuleRoute route, RuleRoute root, HeaderMatch added) {
        Route rules = root.original();
        return JsonTrees.items(rules.rules())
                .filter(rule -> rule.at("/delegate/name")
                        .asText()
                        .equals(route.object().getMetadata().getName()))
                .filter(rule -> rule.at("/delegate/namespace")
                        .asText(rules.namespace())
                        .equals(route.original().namespace()))
                .flatMap(rule -> JsonTrees.items(rules.matches(rule)))
                .flatMap(match -> rules.format().conditions(match).stream())
                .filter(added::hasSameName)
                .findFirst()
                .map(
                        condition -> root.name() + " delegates to " + route.name() + " with a condition on "
                                + added.describe()
                                + ", and a rule cannot have two conditions on the same header or parameter. Use a different header in 'match' and 'users'");
    }

    private Stream<String> attachedPolicies(RuleRoute route) {
        return ruleNames(route).flatMap(rule -> objects.policies().stream()
                .filter(policy -> policy.appliesToRule(route.object(), rule))
                .map(policy -> policy.name() + " targets rule '" + rule + "' of " + route.name()
                        + " by name, so it would not apply to the copies of that rule that 'match' and 'users' create."
                        + " Use 'weights' without 'match' and 'users', or attach the policy to the whole route"));
    }

    /**
     * Returns the rule names that are lost when the release copies the app's rules. The Gateway API requires unique
     * rule names, but Istio does not.
     */
    private static Stream<String> ruleNames(RuleRoute route) {
        return route.original().format().isInOrder()
                ? Stream.empty()
                : route.requestRules().stream()
                        .map(rule -> rule.path("name").asText())
                        .filter(name -> !name.isEmpty());
    }

    /** Returns warnings about a split that is otherwise valid. */
    public List<String> warnings(Division division) {
        Set<String> warnings = new LinkedHashSet<>();
        for (TrafficRoute<?> each : divided) {
            if (each instanceof RuleRoute route && !PinnedRequests.of(division).isEmpty()) {
                ruleNames(route)
                        .forEach(
                                rule -> warnings.add(
                                        "'match' and 'users' create unnamed copies of rule '" + rule + "' of "
                                                + route.name()
                                                + ". Policies that target the rule by name will not apply to the copies. Preflight found no such policy among the policy kinds that it supports. Check that no policy of another kind targets the rule by name"));
                route.requestRules().stream()
                        .map(rule -> otherBackends(route, rule))
                        .filter(others -> !others.isEmpty())
                        .forEach(
                                others -> warnings.add(
                                        route.name() + " has a rule that splits requests between this app and "
                                                + String.join(", ", others)
                                                + ". 'match' and 'users' apply only to the share of requests that the rule sends to this app"));
            }
        }
        return List.copyOf(warnings);
    }

    /** Returns the backends that receive requests from a rule of the original route. The app itself is not included. */
    static List<String> otherBackends(RuleRoute route, JsonNode rule) {
        Route original = route.original();
        List<ObjectNode> own = route.appRefs(rule);
        return original.refs(rule).stream()
                .filter(ref -> original.weight(rule, ref) > 0 && !own.contains(ref))
                .map(ref -> original.target(ref).map(Target::describe).orElseGet(() -> ref.path("name")
                        .asText(ref.at("/destination/host").asText())))
                .distinct()
                .toList();
    }

    /**
     * Returns the route's current traffic split, so that the release can reapply it in case a user has edited the
     * route. Reapplying the split updates the release's copies of rules, so that they stay consistent with their
     * originals. Returns empty if the release has added no rules to the route.
     */
    public static Optional<Division> current(TrafficRoute<?> route, TrafficPolicy policy) {
        return route instanceof RuleRoute rules ? rules.currentDivision(policy) : Optional.empty();
    }

    /**
     * Whether the release has changed parts of a route that do not target the app. Older versions of this program
     * (format 2) made such changes when apps shared labels. The same state arises if a user deletes the app's last rule
     * but leaves the release's copies of that rule.
     */
    public static boolean dividesOthers(TrafficRoute<?> route, VersionNames names) {
        return route instanceof RuleRoute rules
                ? rules.dividedTargets().stream().anyMatch(target -> !names.includes(target) || !rules.leadsToApp())
                : route.share().isPresent() && !route.leadsToApp();
    }

    /** Whether the route can set a header on the requests for one version. */
    public static boolean canMark(TrafficRoute<?> route) {
        return route instanceof RuleRoute rules && !rules.requestRules().isEmpty();
    }
}
