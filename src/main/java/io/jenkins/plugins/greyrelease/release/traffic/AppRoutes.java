package io.jenkins.plugins.greyrelease.release.traffic;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.PolicyKind;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One release's view of the routes and Services of an app in one cluster.
 *
 * @param reportedEpochs for each route name, the route version that each gateway pod last reported (see
 *     {@link RouteProbe}). The value is an empty string for a pod that has not reported a version
 * @param since the monotonic time at which this process last observed a change to {@link #state}
 * @param preparedAt the monotonic time at which this process last observed a change to {@link #preparation}
 * @param reportedAt the monotonic time at which this process last observed a change to {@code reportedEpochs}
 */
public record AppRoutes(
        TrafficObjects objects,
        AppServices services,
        Map<String, List<String>> reportedEpochs,
        Duration since,
        Duration preparedAt,
        Duration reportedAt) {
    /** The empty instance, which is used for a release that does not change routes. */
    public static final AppRoutes NONE =
            of(TrafficObjects.NONE, new AppServices("", List.of(), Map.of(), Map.of()), Map.of());

    public AppRoutes {
        reportedEpochs = Map.copyOf(reportedEpochs);
    }

    /** Creates an instance in which all times are zero. */
    public static AppRoutes of(TrafficObjects objects, AppServices services, Map<String, List<String>> reportedEpochs) {
        return new AppRoutes(objects, services, reportedEpochs, Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    /** Returns a copy with new values for {@code since}, {@code preparedAt} and {@code reportedAt}. */
    public AppRoutes changedAt(Duration routed, Duration prepared, Duration reported) {
        return new AppRoutes(objects, services, reportedEpochs, routed, prepared, reported);
    }

    /**
     * Returns the Services and subsets that select the app's pods. Each one is mapped to the other workloads whose pods
     * it also selects.
     */
    public Map<Target, List<String>> targets() {
        Map<Target, List<String>> targets = new LinkedHashMap<>();
        for (Service own : services.own()) {
            String name = own.getMetadata().getName();
            targets.put(Target.of(name), neighbours(own, Map.of()));
            subsets(own).forEach((subset, labels) -> {
                if (services.matchesPods(labels)) {
                    targets.put(new Target(name, subset), neighbours(own, labels));
                }
            });
        }
        return targets;
    }

    /**
     * Returns the labels of each Istio subset of a Service. A DestinationRule for the exact host takes precedence over
     * a DestinationRule with a wildcard host.
     */
    private Map<String, Map<String, String>> subsets(Service own) {
        List<Policy> exact = policies(own).stream()
                .filter(policy -> policy.type() == PolicyKind.DESTINATION_RULE)
                .toList();
        Map<String, Map<String, String>> subsets = new LinkedHashMap<>();
        (exact.isEmpty() ? objects.policies() : exact)
                .forEach(policy -> policy.subsets(own).forEach(subsets::putIfAbsent));
        return subsets;
    }

    private List<String> neighbours(Service own, Map<String, String> subset) {
        return objects.neighbours().stream()
                .filter(neighbour -> neighbour.isBehind(own, subset))
                .map(Neighbour::name)
                .distinct()
                .toList();
    }

    /** The user's policies for a Service, oldest first, which is their order of precedence. */
    public List<Policy> policies(Service own) {
        return objects.policies().stream()
                .filter(policy -> !VersionServices.isGenerated(policy.object()) && policy.appliesTo(own))
                .sorted(Comparator.comparing(Policy::object, Route.OLDEST_FIRST))
                .toList();
    }

    /** The policy copies that this release created. */
    public List<Policy> copies() {
        return objects.policies().stream()
                .filter(policy -> VersionServices.isGeneratedBy(policy.object(), services.release()))
                .toList();
    }

    /**
     * Returns the {@link VersionNames} of the Services and subsets whose traffic the release splits. Normally, these
     * are the targets that select only this app's pods. If a target is already split and then starts to select another
     * workload, it stays split. Undoing the split would remove the limit on the traffic that reaches the new version.
     */
    public VersionNames names() {
        Map<Target, List<String>> targets = targets();
        if (targets.values().stream().anyMatch(others -> !others.isEmpty())) {
            Set<Target> divided = readAll().stream()
                    .filter(route -> route.share().isPresent())
                    .flatMap(route -> route instanceof RuleRoute rules
                            ? rules.dividedTargets().stream()
                            : targetsOf(route).stream()
                                    .filter(target -> services.origins().contains(target.service())))
                    .collect(Collectors.toSet());
            targets.entrySet().removeIf(each -> !each.getValue().isEmpty() && !divided.contains(each.getKey()));
        }
        return VersionNames.of(services.release(), targets.keySet());
    }

    public List<TrafficRoute<?>> read(VersionNames names) {
        List<TrafficRoute<?>> read = new ArrayList<>();
        List<Ingress> ingresses = ingresses();
        for (FoundRoute<?> route : objects.routes()) {
            if (!(route.backend() instanceof Ingresses)) {
                read.add(route.read(names));
            }
        }
        // The view of a user's Ingress includes the Ingresses that the release has added for it.
        ingresses.stream()
                .filter(each -> !VersionServices.isGenerated(each.object()))
                .forEach(each -> read.add(IngressRoute.of(each, names, ingresses)));
        return read;
    }

    private List<Ingress> ingresses() {
        return objects.routes().stream()
                .filter(route -> route.backend() instanceof Ingresses)
                .map(route -> new Ingress((GenericKubernetesResource) route.object()))
                .toList();
    }

    /** The Ingresses that this release created. */
    public List<GenericKubernetesResource> addedIngresses() {
        return ingresses().stream()
                .map(Ingress::object)
                .filter(each -> VersionServices.isGeneratedBy(each, services.release()))
                .toList();
    }

    /** The problems that prevent this split of an Ingress, including the problems with its Services. */
    public List<String> problems(IngressRoute route, Division division) {
        return Stream.concat(
                        route.problems(division).stream(),
                        routedBy(List.of(route)).stream().flatMap(own -> route.problems(own).stream()))
                .toList();
    }

    /**
     * Parses the routes, taking all of the app's Services and subsets into account. This includes Services that no
     * longer select the app, if the release has generated per-version Services for them.
     */
    public List<TrafficRoute<?>> readAll() {
        if (objects.routes().isEmpty()) {
            return List.of();
        }
        Set<Target> all = new HashSet<>(targets().keySet());
        services.origins().forEach(origin -> all.add(Target.of(origin)));
        return read(VersionNames.of(services.release(), all));
    }

    /**
     * Returns the app's Services and subsets to which a route sends requests. Only the targets that were passed in when
     * the route was parsed are considered.
     */
    public List<Target> targetsOf(TrafficRoute<?> route) {
        if (route instanceof RuleRoute rules) {
            return rules.targets();
        }
        if (route instanceof IngressRoute ingress) {
            return ingress.services().stream().sorted().map(Target::of).toList();
        }
        List<FoundRoute<?>> found = objects.routes().stream()
                .filter(each -> each.object().equals(route.object()))
                .toList();
        return services.own().stream()
                .map(own -> own.getMetadata().getName())
                .filter(name -> found.stream()
                        .anyMatch(each -> each.read(new VersionNames(services.release(), Set.of(name)))
                                .leadsToApp()))
                .map(Target::of)
                .toList();
    }

    /**
     * Returns the Services that need per-version copies. The Services that routes reference come first, followed by the
     * Services whose selector is switched.
     */
    public List<Service> inUse(List<TrafficRoute<?>> routes, List<Service> switched) {
        return Stream.concat(routedBy(routes).stream(), switched.stream())
                .distinct()
                .toList();
    }

    /** The app's Services to which at least one of the given routes sends requests. */
    public List<Service> routedBy(List<TrafficRoute<?>> routes) {
        Set<String> routed = routes.stream()
                .flatMap(route -> targetsOf(route).stream())
                .map(Target::service)
                .collect(Collectors.toSet());
        return services.own().stream()
                .filter(own -> routed.contains(own.getMetadata().getName()))
                .toList();
    }

    /**
     * Returns the Services whose selector a blue-green release switches between the versions. If the app has routes,
     * only Services that are exposed outside the cluster are switched. The reason is that limiting a selector to one
     * version also hides the new pods from a ServiceMonitor. A Service that also selects another workload is never
     * switched, because that workload would lose its endpoints.
     */
    public List<Service> switchable(boolean hasRoutes) {
        List<Service> pinned = services.pinned();
        return services.own().stream()
                .filter(own -> pinned.contains(own)
                        || (!hasRoutes || ServicePins.isExposed(own))
                                && neighbours(own, Map.of()).isEmpty())
                .toList();
    }

    /** The fraction of requests, 0 to 1, that routes send to the new version, or null if no route is split. */
    public Double share() {
        OptionalInt tenths =
                readAll().stream().flatMapToInt(route -> route.share().stream()).findFirst();
        return tenths.isEmpty() ? null : (double) tenths.getAsInt() / TrafficPolicy.ALL;
    }

    /** The probes of the routes that the release has written. */
    public List<RouteProbe> probes() {
        return readAll().stream().flatMap(route -> route.probe().stream()).toList();
    }

    /**
     * Returns the app's routing state. The release compares states to detect routing changes, because gateways need
     * time to apply each change. Gateways constantly rewrite a route's status, so the state includes only one part of
     * it: the list of Gateways that have not observed the route.
     */
    public Map<String, Object> state() {
        Map<String, Object> state = new HashMap<>();
        readAll().stream()
                .filter(TrafficRoute::leadsToApp)
                .forEach(route -> state.put(route.name(), List.of(route.rules(), route.unreadBy())));
        for (Service pinned : services.pinned()) {
            state.put(
                    pinned.getMetadata().getName(), List.of(ServicePins.hash(pinned), services.versionsBehind(pinned)));
        }
        for (Service own : needingStableEndpoints(readAll())) {
            services.generated(own, Track.STABLE)
                    .ifPresent(stable -> state.put(
                            stable.getMetadata().getName(),
                            List.of(ServicePins.hash(stable), services.hasNewPodsInStable(own))));
        }
        return state;
    }

    /** The app's Services whose stable Service must never be without endpoints, because of one of these routes. */
    public List<Service> needingStableEndpoints(List<TrafficRoute<?>> routes) {
        return routedBy(routes.stream()
                .filter(route -> route instanceof IngressRoute ingress && ingress.needsStableEndpoints())
                .toList());
    }

    /** Returns the state that gateways must have applied before a route may start to depend on it. */
    public Map<String, Object> preparation() {
        Map<String, Object> state = new HashMap<>();
        copies().forEach(copy -> state.put(copy.name(), true));
        for (TrafficRoute<?> route : readAll()) {
            if (route instanceof IngressRoute ingress && ingress.isChanged()) {
                state.put(route.name(), ingress.preparation(services));
            }
        }
        return state;
    }
}
