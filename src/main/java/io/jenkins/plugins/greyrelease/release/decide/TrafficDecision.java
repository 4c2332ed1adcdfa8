package io.jenkins.plugins.greyrelease.release.decide;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.End;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Reached;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import io.jenkins.plugins.greyrelease.release.traffic.Division;
import io.jenkins.plugins.greyrelease.release.traffic.IngressRoute;
import io.jenkins.plugins.greyrelease.release.traffic.ReferenceGrants;
import io.jenkins.plugins.greyrelease.release.traffic.RouteConflicts;
import io.jenkins.plugins.greyrelease.release.traffic.RouteSelection;
import io.jenkins.plugins.greyrelease.release.traffic.ServicePins;
import io.jenkins.plugins.greyrelease.release.traffic.SharedServices;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficRoute;
import io.jenkins.plugins.greyrelease.release.traffic.VersionNames;
import io.jenkins.plugins.greyrelease.release.traffic.VersionServices;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Moves traffic away from pods before they are removed. The input is the next action for the pods. If the routes are
 * ready for that action, the action is returned unchanged. Otherwise, the routing change that must come first is
 * returned.
 *
 * <ol>
 *   <li>Before the canary gets its first pod, one Service per version is generated for each Service that a route
 *       references. The policies are copied, and the routes are pointed to the generated Services.
 *   <li>Before a batch counts as complete and its check runs, the new version gets the traffic share of that batch.
 *   <li>Before pods are removed, traffic is moved away from them. In a rollback, traffic moves as soon as the old pods
 *       can serve the load.
 *   <li>Before the release's labels are removed, the routes point to the app's own Services again.
 * </ol>
 */
final class TrafficDecision {
    /** A stalled controller must not keep requests on a bad version for longer than this. */
    private static final Duration CONTROLLER_WAIT = Duration.ofSeconds(30);

    private final RolloutView view;
    private final AppRoutes appRoutes;
    private final TrafficPolicy policy;
    private final VersionNames names;
    private final TrafficShares shares;
    private final ServiceDecision services;
    private final RouteConflicts conflicts;

    /** The routes whose traffic this release splits between the versions. */
    private final List<TrafficRoute<?>> routes;

    /** The app's Services whose selector this release switches from one version to the other. */
    private final List<Service> switched;

    private TrafficDecision(RolloutView view, RolloutAction decided) {
        this.view = view;
        this.appRoutes = view.snapshot().routes();
        this.policy = view.settings().traffic();
        this.names = appRoutes.names();
        this.shares = new TrafficShares(view, view.requestedAfter(decided));
        List<TrafficRoute<?>> all = appRoutes.read(names);
        this.routes = RouteSelection.of(policy, all).stream()
                .filter(this::isPermitted)
                .toList();
        this.conflicts = new RouteConflicts(all, routes, appRoutes.objects());
        this.switched = policy.switches() ? appRoutes.switchable(!routes.isEmpty()) : pinned();
        this.services = new ServiceDecision(
                view,
                names,
                appRoutes.needingStableEndpoints(routes).stream()
                        .filter(this::needsWiderSelector)
                        .toList());
    }

    /**
     * An Ingress is split only if the user listed it. A process without traffic options finds that list on the
     * generated Services.
     */
    private boolean isPermitted(TrafficRoute<?> route) {
        return !(route instanceof IngressRoute)
                || policy.routes().contains(route.name())
                || appRoutes.services().generated().stream()
                        .anyMatch(each -> VersionServices.routes(each).contains(route.name()));
    }

    /**
     * Whether the stable Service must select both versions so that it keeps endpoints. This starts before the last old
     * pod is removed, and lasts until the old version receives requests again.
     */
    private boolean needsWiderSelector(Service own) {
        boolean isWide = appRoutes
                .services()
                .generated(own, Track.STABLE)
                .filter(stable -> ServicePins.hash(stable).isEmpty())
                .isPresent();
        boolean isSwitched = !divided().isEmpty()
                && divided().stream().allMatch(route -> route.share().orElse(0) == TrafficPolicy.ALL);
        return view.oldPods().available() == 0
                || isSwitched && (isWide || shares.after().stable() == 0);
    }

    /** Returns the action that must precede {@code decided}, or {@code decided} itself. */
    static RolloutAction next(RolloutView view, RolloutAction decided) {
        boolean hasStarted = !view.snapshot().routes().services().generated().isEmpty();
        return hasStarted || view.settings().traffic().setsRoutes()
                ? new TrafficDecision(view, decided).before(decided).orElse(decided)
                : decided;
    }

    private Optional<RolloutAction> before(RolloutAction decided) {
        // If the stable Deployment cannot adopt the canary's pods, it creates its own pods. The generated Services
        // might not select those pods, so restore the original routes.
        // A member of a group can stay locked for hours, in which its owner might replace its pods.
        boolean isKept = decided instanceof Reached kept && kept.end() == End.KEPT;
        if (unlocks(decided) || isKept || endsLane(decided) || view.step() == FinishStep.ROLL) {
            return restore();
        }
        Optional<RolloutAction> urgent =
                obeyGrants().or(this::avoidUnavailableVersion).or(this::repair);
        if (urgent.isPresent()) {
            return urgent;
        }
        if (shares.after().canary() > 0 && view.requested().canary() == 0) {
            return sharedSincePreflight().or(() -> advance(0));
        }
        if (view.rollsBack()) {
            boolean waits = !(decided instanceof RolloutAction.Write);
            // Gateways might still use the generated Services for a while after a user has restored the routes.
            boolean mayBeInUse = !appRoutes.services().generated().isEmpty();
            return shares.removesPods() && mayBeInUse
                            || waits && currentShares().findAny().isPresent()
                    ? awaitOldPods().or(() -> withdraw(rollbackShare(), "")).or(this::awaitGateways)
                    : Optional.empty();
        }
        boolean isReached = decided instanceof Reached reached && reached.end() == End.BATCH;
        return shares.removesPods() || isReached
                ? advance(shares.forward(currentShares().anyMatch(share -> share == TrafficPolicy.ALL)))
                : Optional.empty();
    }

    /**
     * Whether the entry of a lane has rolled back and must stop changing the lane header. The lane of an earlier stage
     * rolls back next, and its requests can pass through this app.
     */
    private boolean endsLane(RolloutAction decided) {
        return !policy.marksLane().isEmpty()
                && decided instanceof Reached reached
                && reached.end() == End.RETURNED
                && !(view.goal() instanceof RolloutGoal.Back back && back.guardsLane());
    }

    /** A scale-up makes the old pods look too few, but must not send more requests to the rejected version. */
    private int rollbackShare() {
        return Math.min(shares.backward(), currentShares().max().orElse(TrafficPolicy.ALL));
    }

    /** Keeps requests away from old pods that a slow controller might still delete. */
    private Optional<RolloutAction> awaitOldPods() {
        Duration left = CONTROLLER_WAIT.minus(view.idle());
        boolean movesRequests = currentShares().anyMatch(share -> share > shares.backward());
        return movesRequests && !view.areOldPodsSettled() && left.compareTo(Duration.ZERO) > 0
                ? Optional.of(new Wait("the controllers to observe the size of the old version", left))
                : Optional.empty();
    }

    private boolean unlocks(RolloutAction action) {
        return view.stableUpdate(action)
                .filter(update ->
                        Workloads.label(update.object(), ReleaseLabels.RELEASE).isEmpty())
                .isPresent();
    }

    /**
     * If one of the app's Services has started to select another workload's pods, waits for a user to act. The
     * preflight checks also detect this case, but they might have run hours ago. The release does not split a shared
     * Service, so the new version would get more requests than the weights allow.
     */
    private Optional<RolloutAction> sharedSincePreflight() {
        return appRoutes.services().generated().isEmpty() && !view.settings().revert()
                ? new SharedServices(appRoutes)
                        .problems(policy).stream().findFirst().map(this::awaitUser)
                : Optional.empty();
    }

    private RolloutAction awaitUser(String problem) {
        return GatewayWait.waitOrStop(
                view,
                "route",
                "a user to resolve this problem: " + problem,
                problem + ". The release resumes when the problem is resolved. Alternatively, roll back");
    }

    private List<Service> pinned() {
        return appRoutes.services().own().stream()
                .filter(own -> ServicePins.hash(own).isPresent())
                .toList();
    }

    private List<TrafficRoute<?>> divided() {
        return routes.stream().filter(route -> route.share().isPresent()).toList();
    }

    /**
     * Returns the new version's traffic share in each split route, and in each Service whose selector is limited to one
     * version. The shares can differ, because these objects are updated one at a time.
     */
    private IntStream currentShares() {
        return IntStream.concat(
                routes.stream().flatMapToInt(route -> route.share().stream()),
                switched.stream()
                        .flatMap(own -> services.pinnedTo(own).stream())
                        .mapToInt(track -> track == Track.CANARY ? TrafficPolicy.ALL : 0));
    }

    /**
     * Restores a route as soon as no ReferenceGrant covers its generated Services, because the gateway then fails all
     * of the route's requests for the app. {@link RouteConflicts} keeps the release from splitting the route again.
     */
    private Optional<RolloutAction> obeyGrants() {
        ReferenceGrants grants = new ReferenceGrants(appRoutes.objects().grants());
        return first(
                conflicts.all(),
                route -> grants.forbid(route)
                        ? join(route, ", because no ReferenceGrant covers the generated Services any more")
                        : Optional.empty());
    }

    /**
     * Moves all requests away from a version that has no serving pod. This includes the requests that the {@code match}
     * and {@code users} rules route to that version.
     */
    private Optional<RolloutAction> avoidUnavailableVersion() {
        boolean hasOld = view.oldPods().available() > 0;
        boolean hasNew = view.newPods().available() > 0;
        return hasOld == hasNew
                ? Optional.empty()
                : withdraw(
                        hasNew ? TrafficPolicy.ALL : 0,
                        ": no pod of the " + view.settings().version(hasOld) + " version is serving");
    }

    /**
     * Sets the new version's share and removes the {@code match} and {@code users} rules. Changes only the routes and
     * Services that the release has already modified. Any other route or Service was either restored by a user or has
     * not been modified yet.
     */
    private Optional<RolloutAction> withdraw(int share, String reason) {
        return first(
                        divided(),
                        route -> route instanceof IngressRoute ingress
                                ? reweigh(ingress, share, reason)
                                : divide(route, Division.of(share), reason))
                .or(() -> first(pinned(), own -> services.pin(own, track(share), reason)));
    }

    /** @param reason not empty if a version has no serving pod. Waiting would then only lose more requests */
    private Optional<RolloutAction> reweigh(IngressRoute route, int share, String reason) {
        return route.reweigh(share, describe(route, share) + reason)
                .map(write -> reason.isEmpty()
                        ? new IngressDecision(view).whenPrepared(route, write, false)
                        : IngressDecision.now(write, false));
    }

    /**
     * Brings the release's routing up to date after a user has edited the routes or Services. This also happens while
     * the release waits or is paused. If the API server has rejected a write, the update is skipped so that it cannot
     * block a rollback.
     */
    private Optional<RolloutAction> repair() {
        if (!view.snapshot().rejected().isEmpty()) {
            return Optional.empty();
        }
        List<Service> own = appRoutes.services().own();
        return first(conflicts.all(), this::releaseOthers)
                .or(() -> first(
                        appRoutes.services().pinned(),
                        each -> own.contains(each) ? Optional.empty() : Optional.of(ServiceDecision.unpin(each))))
                .or(() -> services.generate(appRoutes.inUse(divided(), pinned())))
                .or(() -> first(
                        pinned(), each -> services.pinnedTo(each).flatMap(track -> services.pin(each, track, ""))))
                .or(() -> first(divided(), this::refreshAddedRules))
                .or(() -> first(conflicts.all(), this::refreshIngress))
                .filter(RolloutAction.Write.class::isInstance);
    }

    /** If the release has split a backend reference that does not point to this app, restores that reference. */
    private Optional<RolloutAction> releaseOthers(TrafficRoute<?> route) {
        if (!RouteConflicts.dividesOthers(route, names)) {
            return Optional.empty();
        }
        return route.leadsToApp()
                ? divide(route, Division.of(route.share().orElse(0)), "")
                : first(
                        appRoutes.readAll(),
                        each -> each.name().equals(route.name()) ? join(each, "") : Optional.empty());
    }

    private Optional<RolloutAction> refreshIngress(TrafficRoute<?> route) {
        return route instanceof IngressRoute ingress && ingress.isChanged()
                ? ingress.refresh().map(write -> IngressDecision.now(write, false))
                : Optional.empty();
    }

    private Optional<RolloutAction> refreshAddedRules(TrafficRoute<?> route) {
        return RouteConflicts.current(route, policy)
                .filter(current -> awaitServices(route, current).isEmpty())
                .flatMap(current -> conflicts.of(route, current).isEmpty()
                        ? divide(route, current, "")
                        : divide(route, Division.of(current.share()), ", without the rules for 'match' and 'users'"));
    }

    /**
     * Gives the new version this share in all routes and in the Services whose selector the release switches. Returns
     * empty once the gateways have applied the share.
     */
    private Optional<RolloutAction> advance(int share) {
        Division division = shares.division(share);
        // When a finished cluster is rolled back, the release must not wait for a user. Skip any route that cannot be
        // split.
        boolean reverts = view.settings().revert();
        List<TrafficRoute<?>> dividing = routes.stream()
                .filter(route -> !reverts
                        || route.share().isPresent()
                        || problems(route, division).isEmpty())
                .toList();
        return first(reverts ? List.of() : routes, (TrafficRoute<?> route) -> conflict(route, division))
                .or(() -> services.generate(appRoutes.inUse(dividing, switched)))
                .or(() -> first(dividing, route -> divide(route, division, "")
                        .map(write -> awaitServices(route, division).orElse(write))))
                .or(() -> first(switched, own -> services.pin(own, track(share), "")))
                .or(this::awaitGateways);
    }

    private Optional<RolloutAction> conflict(TrafficRoute<?> route, Division division) {
        return problems(route, division).stream().findFirst().map(this::awaitUser);
    }

    private List<String> problems(TrafficRoute<?> route, Division division) {
        return route instanceof IngressRoute ingress
                ? appRoutes.problems(ingress, division)
                : conflicts.of(route, division);
    }

    /**
     * Waits until a route's generated Services can serve the requests that the new traffic split would send to them.
     */
    private Optional<RolloutAction> awaitServices(TrafficRoute<?> route, Division division) {
        List<Service> own = appRoutes.routedBy(List.of(route));
        Optional<String> empty = Stream.of(Track.values())
                .filter(division::sendsTo)
                .flatMap(track -> services.withoutEndpoints(own, track).stream())
                .findFirst();
        if (empty.isPresent()) {
            return Optional.of(GatewayWait.endpoints(view, empty.get()));
        }
        // Wait, so that gateways receive the copied policies before they receive the changed route. Gateways watch
        // routes and policies separately, and Istio returns 503 if a route names an unknown subset.
        Duration left = route.followedWithin().minus(view.snapshot().now().minus(appRoutes.preparedAt()));
        return own.stream().anyMatch(each -> !appRoutes.policies(each).isEmpty()) && left.compareTo(Duration.ZERO) > 0
                ? Optional.of(new Wait("the gateways to apply the copied policies", left))
                : Optional.empty();
    }

    private static Track track(int share) {
        return share == TrafficPolicy.ALL ? Track.CANARY : Track.STABLE;
    }

    private <T extends HasMetadata> Optional<RolloutAction> divide(
            TrafficRoute<T> route, Division division, String reason) {
        String split = describe(route, division.share()) + reason;
        if (route instanceof IngressRoute ingress) {
            return ingress.advance(division, split)
                    .map(write -> new IngressDecision(view).whenPrepared(ingress, write, false));
        }
        return route.divided(division.marked(policy)).map(wanted -> write(route, wanted, split, false));
    }

    private String describe(TrafficRoute<?> route, int share) {
        return "routing " + TrafficPolicy.percent(share) + " of the traffic of " + route.name() + " to the "
                + view.settings().version(true) + " version";
    }

    /** Points the routes to the app's own Services again and deletes what the release generated. */
    private Optional<RolloutAction> restore() {
        return first(appRoutes.readAll(), route -> join(route, ""))
                .or(() -> appRoutes.services().pinned().stream().findFirst().map(ServiceDecision::unpin))
                .or(() ->
                        services.deleteGenerated().map(delete -> awaitGateways().orElse(delete)));
    }

    private <T extends HasMetadata> Optional<RolloutAction> join(TrafficRoute<T> route, String reason) {
        if (route instanceof IngressRoute ingress) {
            return ingress.restore().map(write -> new IngressDecision(view).whenPrepared(ingress, write, true));
        }
        return route.joined()
                .map(wanted -> write(
                        route,
                        wanted,
                        "pointing " + route.name() + " back to the app's original Services" + reason,
                        true));
    }

    private Optional<RolloutAction> awaitGateways() {
        return services.lagging(pinned())
                .or(() -> services.laggingStable(appRoutes.needingStableEndpoints(routes)))
                .map(service -> GatewayWait.endpoints(view, service))
                .or(() -> new GatewayWait(view, routes, switched).next(shares.removesPods() && policy.isApart()))
                .or(this::awaitLaneRequests);
    }

    /**
     * Lets the requests in flight at the entry of a lane finish. The time starts when the last gateway pod has applied
     * the route, because a slow gateway would otherwise use it up.
     */
    private Optional<RolloutAction> awaitLaneRequests() {
        Duration appliedAt = Collections.max(List.of(appRoutes.since(), appRoutes.reportedAt()));
        return routes.stream()
                .filter(route -> shares.drainsLane())
                .map(route -> appliedAt
                        .plus(route.followedWithin())
                        .minus(view.snapshot().now()))
                .max(Comparator.naturalOrder())
                .filter(left -> left.compareTo(Duration.ZERO) > 0)
                .map(left ->
                        new Wait("the requests in flight to " + view.settings().app() + " to finish", left));
    }

    private static <T extends HasMetadata> RolloutAction write(
            TrafficRoute<T> route, T wanted, String reason, boolean last) {
        return new RolloutAction.Update<>(
                route.kind(), route.object(), wanted, Message.plain(reason), false, ReleaseEvent.Kind.WROTE, last);
    }

    private static <T> Optional<RolloutAction> first(List<T> all, Function<T, Optional<RolloutAction>> action) {
        return all.stream().map(action).flatMap(Optional::stream).findFirst();
    }
}
