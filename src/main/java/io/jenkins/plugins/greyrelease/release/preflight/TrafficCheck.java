package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.snapshot.PolicyReader;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import io.jenkins.plugins.greyrelease.release.traffic.ConnectionRules;
import io.jenkins.plugins.greyrelease.release.traffic.Division;
import io.jenkins.plugins.greyrelease.release.traffic.IngressRoute;
import io.jenkins.plugins.greyrelease.release.traffic.PropagationDelayLabel;
import io.jenkins.plugins.greyrelease.release.traffic.RouteConflicts;
import io.jenkins.plugins.greyrelease.release.traffic.RouteSelection;
import io.jenkins.plugins.greyrelease.release.traffic.SharedServices;
import io.jenkins.plugins.greyrelease.release.traffic.Target;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficRoute;
import io.jenkins.plugins.greyrelease.release.traffic.UndividedRoutes;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks, without any API call, that an app's traffic can be split as the release specifies. */
final class TrafficCheck {
    private final AppRoutes appRoutes;
    private final PolicyReader.Result policies;
    private final TrafficPolicy policy;
    private final List<TrafficRoute<?>> all;
    private final List<TrafficRoute<?>> routes;
    private final List<Service> switched;
    private final RouteConflicts conflicts;
    private final SharedServices shared;

    TrafficCheck(AppRoutes appRoutes, PolicyReader.Result policies, TrafficPolicy policy) {
        this.appRoutes = appRoutes;
        this.policies = policies;
        this.policy = policy;
        this.shared = new SharedServices(appRoutes);
        this.all = appRoutes.readAll();
        this.routes = RouteSelection.of(policy, all);
        this.switched = policy.switches() ? appRoutes.switchable(!routes.isEmpty()) : List.of();
        this.conflicts = new RouteConflicts(all, routes, appRoutes.objects());
    }

    /** Returns the routes whose traffic the release would split between the versions. */
    List<TrafficRoute<?>> routes() {
        return routes;
    }

    /** Returns the Ingresses among the {@link #routes}. */
    List<IngressRoute> ingresses() {
        return routes.stream()
                .filter(IngressRoute.class::isInstance)
                .map(IngressRoute.class::cast)
                .toList();
    }

    /** Returns the app's Services that the release would switch to the new version by changing their selectors. */
    List<Service> switched() {
        return switched;
    }

    /** Returns the app's Services for which the release would generate one Service per version. */
    List<Service> services() {
        return appRoutes.inUse(routes, switched);
    }

    /**
     * Returns one traffic split for each configured share of users, because each share needs different route rules.
     * Duplicates are omitted.
     */
    List<Division> divisions() {
        return IntStream.rangeClosed(1, Math.max(1, policy.usersShare().size()))
                .mapToObj(batch -> Division.of(1, policy, batch))
                .distinct()
                .toList();
    }

    /** Whether the release needs a route, but no route sends traffic to the app. */
    boolean lacksRoute() {
        boolean needsRoute = !policy.switches()
                || !policy.routes().isEmpty()
                || !policy.match().isEmpty()
                || policy.mirror() > 0;
        return routes.isEmpty() && needsRoute;
    }

    /**
     * Explains why the release cannot use certain routes in the namespace, even though they reference a Service of the
     * app.
     */
    List<String> undividedRoutes() {
        return all.stream()
                .filter(route -> policy.sets(route.name()))
                .flatMap(route -> undivided(route).stream())
                .toList();
    }

    private List<String> undivided(TrafficRoute<?> route) {
        return UndividedRoutes.reasons(
                route,
                appRoutes.services().own().stream().map(TrafficCheck::name).collect(Collectors.toSet()));
    }

    /** All problems except {@link #lacksRoute}. */
    List<String> problems(TrafficBackends backends) {
        Set<String> problems = new LinkedHashSet<>();
        policy.routes().forEach(name -> namedRoute(name, backends).ifPresent(problems::add));
        if (routes.isEmpty() && !lacksRoute() && appRoutes.services().own().isEmpty()) {
            problems.add("cannot switch traffic, because no Service selects the app's"
                    + " pods. Release the app with canaryBatch instead");
        }
        problems.addAll(shared.problems(policy));
        new ConnectionRules(policy, all, routes).problem().ifPresent(problems::add);
        for (TrafficRoute<?> route : routes) {
            PropagationDelayLabel.problem(route.object(), route.name()).ifPresent(problems::add);
            if (!policy.marksLane().isEmpty() && !RouteConflicts.canMark(route)) {
                problems.add(route.name()
                        + " cannot be the entry of a traffic lane, because it cannot set a header for the new"
                        + " version only. Use an HTTPRoute or a VirtualService with HTTP rules");
            }
            for (Division division : divisions()) {
                problems.addAll(
                        route instanceof IngressRoute ingress
                                ? appRoutes.problems(ingress, division)
                                : route.problems(division));
                problems.addAll(conflicts.of(route, division));
            }
        }
        switched.forEach(own ->
                PropagationDelayLabel.problem(own, "service/" + name(own)).ifPresent(problems::add));
        for (Service own : services()) {
            String generated = appRoutes.names().of(name(own), Track.STABLE);
            if (generated.length() > NamePatterns.MAX_LABEL_LENGTH) {
                problems.add("'traffic' needs to create Service " + generated + ", but that name is longer than "
                        + NamePatterns.MAX_LABEL_LENGTH + " characters. Give service/" + name(own) + " a shorter name");
            }
            problems.addAll(uncopiedPolicies(own));
        }
        return List.copyOf(problems);
    }

    private Optional<String> namedRoute(String name, TrafficBackends backends) {
        Optional<TrafficRoute<?>> found =
                all.stream().filter(route -> route.name().equals(name)).findFirst();
        if (found.isEmpty()) {
            String present = all.stream().map(TrafficRoute::name).collect(Collectors.joining(", "));
            return backends.problem(name)
                    .or(() -> Optional.of("route " + name + " in 'routes' does not exist. Available routes: "
                            + (all.isEmpty() ? "none" : present)));
        }
        return found.filter(route -> !routes.isEmpty() && !route.leadsToApp())
                .map(route -> "route " + name + " sends no requests to a Service of the app"
                        + undivided(route).stream()
                                .map(reason -> " (" + reason + ")")
                                .collect(Collectors.joining()) + ". Remove it from 'routes'");
    }

    private List<String> uncopiedPolicies(Service own) {
        boolean usesSubsets = routes.stream()
                .flatMap(route -> appRoutes.targetsOf(route).stream())
                .anyMatch(target ->
                        target.service().equals(name(own)) && !target.subset().isEmpty());
        return appRoutes.objects().policies().stream()
                .filter(each -> !policies.isPermitted(each)
                        && appRoutes.routedBy(routes).contains(own))
                .filter(each ->
                        usesSubsets && each.definesSubsetsFor(own) || each.appliesTo(own) && !each.onlyDefinesSubsets())
                .map(each -> each.name() + " applies to service/" + name(own)
                        + ", but the account has no permission to create copies of this policy for the stable and canary Services. Grant the role in examples/rbac/"
                        + Role.TRAFFIC_POLICIES.file()
                        + ", or remove 'traffic'")
                .toList();
    }

    /** Returns warnings, which do not stop the release. */
    List<String> warnings() {
        Set<String> warnings = new LinkedHashSet<>();
        if (!routes.isEmpty() && !policies.unreadable().isEmpty()) {
            warnings.add("the account has no permission to list "
                    + policies.unreadable().stream()
                            .map(each -> each.kind().kind())
                            .collect(Collectors.joining(", "))
                    + ". If a policy of one of these kinds targets the app's Services, or targets a route rule by name, that policy will not apply during the release. Grant the role in examples/rbac/"
                    + Role.TRAFFIC_POLICIES.file());
        }
        divisions().forEach(division -> warnings.addAll(conflicts.warnings(division)));
        warnings.addAll(new ConnectionRules(policy, all, routes).warnings());
        ingresses().forEach(ingress -> warnings.addAll(ingress.warnings(policy)));
        if (policy.switches()) {
            appRoutes.services().own().stream()
                    .filter(own -> !switched.contains(own))
                    .forEach(own -> warnings.add("service/" + name(own) + " is not switched between the versions"
                            + (shared.neighbours(Target.of(name(own))).isEmpty()
                                    ? ""
                                    : ", because it also selects the pods of "
                                            + shared.neighbours(Target.of(name(own))))
                            + ". Clients that call this Service directly will reach"
                            + " the new version before the check has passed"));
        }
        return List.copyOf(warnings);
    }

    private static String name(Service service) {
        return service.getMetadata().getName();
    }
}
