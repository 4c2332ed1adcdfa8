package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.deployment.EvictablePods;
import io.jenkins.plugins.greyrelease.release.workload.deployment.EvictablePodsReader;
import io.jenkins.plugins.greyrelease.runtime.Backoff;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Evicts one app's pods from a group of nodes that are drained together. It evicts as many pods at a time as the app's
 * PodDisruptionBudget allows. For a Deployment, it first writes a {@link DrainReservation}, so that a concurrent
 * release does not also remove pods. {@link StatefulSetEvictions} does the same for StatefulSets. Only one operation is
 * in progress at a time.
 *
 * <p>Runs on the maintenance's serial executor.
 */
final class AppDrain {
    /**
     * The maximum time for which a {@link DrainReservation} is kept. Without this timeout, the app could never be
     * released again if its ReplicaSet were unable to create replacement pods.
     */
    private static final Duration MAX_RESERVATION_TIME = Duration.ofMinutes(5);

    private final String app;
    private final DrainContext context;
    private final StatefulSetEvictions statefulSets;
    private final Backoff backoff;
    private boolean busy;
    private boolean stopping;
    private boolean reserved;
    private Duration reservedAt = Duration.ZERO;
    private Duration notBefore = Duration.ZERO;
    private List<String> evicted = List.of();
    private String waitReason = "";
    private int total;

    AppDrain(String app, DrainContext context, StatefulSetEvictions statefulSets) {
        this.app = app;
        this.statefulSets = statefulSets;
        this.context = context;
        this.backoff = new Backoff(context.ids(), Duration.ofSeconds(1), Duration.ofSeconds(10));
    }

    /**
     * Returns the reason why the app's remaining pods have not been evicted, or an empty string if nothing blocks their
     * eviction.
     */
    String waitReason() {
        return waitReason;
    }

    /** Returns the number of pods evicted so far. */
    int total() {
        return total;
    }

    /** Whether no operation is in progress and no {@link DrainReservation} is held. */
    boolean idle() {
        return !busy && !reserved;
    }

    /** Stops evicting pods and removes the {@link DrainReservation}. */
    void stop() {
        stopping = true;
    }

    /**
     * Starts the next action that is possible now, such as an eviction.
     *
     * @param waiting the app's pods on the nodes that are being drained
     */
    void reconcile(DrainSnapshot snapshot, List<Pod> waiting) {
        if (busy) {
            return;
        }
        if (reserved) {
            releaseIfReplaced(snapshot);
            return;
        }
        List<Pod> left = waiting.stream()
                .filter(each -> !DrainedPods.isTerminating(each))
                .toList();
        if (left.isEmpty() || stopping || context.elapsed().compareTo(notBefore) < 0) {
            return;
        }
        // Checking the cache first avoids reservations that would only be withdrawn again.
        StatefulSetRules.Selection allowed = snapshot.statefulSetRules(
                        left.get(0).getMetadata().getNamespace())
                .select(left);
        Optional<Deployment> deployment = snapshot.deployment(app);
        if (allowed.pods().isEmpty()) {
            waitReason = allowed.reason();
        } else if (deployment.isEmpty()) {
            evictOthers(snapshot, allowed.pods());
        } else if (unready(left).isEmpty() && slack(snapshot).pods() == 0) {
            waitReason = describe(slack(snapshot));
        } else {
            reserveAndEvict(snapshot, deployment.get(), allowed.pods());
        }
    }

    private EvictablePods slack(DrainSnapshot snapshot) {
        return EvictablePods.of(snapshot.sides(app).orElseThrow(), snapshot.maxUnavailable(app), context.id());
    }

    private static List<Pod> unready(List<Pod> pods) {
        return pods.stream().filter(each -> !DrainedPods.ready(each)).toList();
    }

    private String describe(EvictablePods slack) {
        String releaseNote =
                slack.release().isEmpty() ? "" : ", and the app's release " + slack.release() + " is in progress";
        return slack.isHandingOver()
                ? "release " + slack.release() + " of " + app + " is handing its new pods over to the stable Deployment"
                : app + " has " + CountText.of(slack.certain(), "available pod") + " and must keep at least "
                        + slack.floor() + releaseNote;
    }

    /**
     * Evicts pods of a StatefulSet, a standalone ReplicaSet or a Job. The evictions stop when the maximum number of
     * unavailable pods is reached.
     */
    private void evictOthers(DrainSnapshot snapshot, List<Pod> left) {
        if (JenkinsAgents.isAgentGroup(app)) {
            waitReason = "Jenkins builds are running in these pods, and the drain waits for the builds to finish";
            return;
        }
        if (snapshot.of(app).stream().anyMatch(each -> wasEvicted(each) && !DrainedPods.isTerminating(each))) {
            // The cache does not show the last eviction yet. A watch event will trigger another reconcile.
            return;
        }
        int floor = snapshot.desiredReplicas(app) - Math.max(1, snapshot.maxUnavailable(app));
        int spare = Math.max(0, snapshot.available(app) - floor);
        List<Pod> apart = left.stream().filter(snapshot::apart).toList();
        List<Pod> toEvict = selectForEviction(apart, spare);
        if (toEvict.isEmpty()) {
            waitReason = apart.isEmpty()
                    ? "the Deployment or ReplicaSet of " + app
                            + " was not found: either it was deleted, or it has not been loaded yet"
                    : app + " has " + CountText.of(snapshot.available(app), "available pod")
                            + " and must keep at least " + floor;
            return;
        }
        busy = true;
        evict(snapshot, toEvict).whenComplete((done, failure) -> onOperationEnd(failure));
    }

    private boolean wasEvicted(Pod pod) {
        return evicted.contains(pod.getMetadata().getUid());
    }

    /** Selects the pods to evict: all unavailable pods, and up to {@code spare} available pods. */
    private static List<Pod> selectForEviction(List<Pod> left, int spare) {
        List<Pod> toEvict = new ArrayList<>(unready(left));
        left.stream().filter(DrainedPods::ready).limit(spare).forEach(toEvict::add);
        return toEvict;
    }

    private void reserveAndEvict(DrainSnapshot snapshot, Deployment current, List<Pod> left) {
        busy = true;
        int atOnce = snapshot.maxUnavailable(app);
        String namespace = current.getMetadata().getNamespace();
        String name = current.getMetadata().getName();
        read(namespace, name)
                .thenComposeAsync(
                        sides -> {
                            EvictablePods slack = EvictablePods.of(sides, atOnce, context.id());
                            List<Pod> toEvict = selectForEviction(left, slack.pods());
                            int taken = (int)
                                    toEvict.stream().filter(DrainedPods::ready).count();
                            waitReason = taken == 0 ? describe(slack) : "";
                            if (taken == 0 || slack.isHandingOver()) {
                                return slack.isHandingOver() ? nothing() : evict(snapshot, toEvict);
                            }
                            reserved = true;
                            reservedAt = context.elapsed();
                            DrainReservation reservation = new DrainReservation(taken, context.id());
                            return write(sides.stable(), reservation.put(sides.stable()))
                                    .thenCompose(done -> sides.canary()
                                            .map(canary -> write(canary, reservation.put(canary)))
                                            .orElse(nothing()))
                                    .thenCompose(done -> read(namespace, name))
                                    .thenComposeAsync(
                                            after -> verifyAndEvict(snapshot, after, reservation, toEvict),
                                            context.serial());
                        },
                        context.serial())
                .whenComplete((done, failure) -> onOperationEnd(failure));
    }

    /**
     * Checks again that it is safe to evict the pods, now that the {@link DrainReservation} has been written to each of
     * the app's Deployments. In the meantime, a release might have created a canary Deployment or removed pods.
     */
    private CompletableFuture<Void> verifyAndEvict(
            DrainSnapshot snapshot, EvictablePods.Sides after, DrainReservation reservation, List<Pod> toEvict) {
        EvictablePods slack = EvictablePods.of(after, snapshot.maxUnavailable(app), context.id());
        boolean everywhere =
                DrainReservation.on(after.stable()).filter(reservation::equals).isPresent()
                        && after.canary()
                                .map(each -> DrainReservation.on(each)
                                        .filter(reservation::equals)
                                        .isPresent())
                                .orElse(true);
        if (stopping || !everywhere || slack.isHandingOver() || slack.pods() < reservation.pods()) {
            waitReason = describe(slack);
            return nothing();
        }
        reservedAt = context.elapsed();
        return evict(snapshot, toEvict);
    }

    private CompletableFuture<EvictablePods.Sides> read(String namespace, String name) {
        return EvictablePodsReader.of(context.cluster(), namespace, name)
                .thenApply(found -> found.orElseThrow(() -> new KubeException(
                        context.cluster().name(),
                        "read " + app,
                        Reason.NOT_FOUND,
                        404,
                        "the Deployment no longer exists")));
    }

    private CompletableFuture<Void> write(Deployment current, Deployment desired) {
        return context.cluster()
                .update(Kind.DEPLOYMENT, current, desired, WriteOptions.FOR_REAL)
                .thenApply(done -> null);
    }

    private CompletableFuture<Void> evict(DrainSnapshot snapshot, List<Pod> pods) {
        if (reserved) {
            // If the eviction is postponed, the Deployment's reservation must not wait for earlier replacements.
            evicted = List.of();
        }
        return pods.isEmpty() ? nothing() : statefulSets.evict(snapshot, pods, this::sendEvictions);
    }

    private CompletableFuture<Void> sendEvictions(List<Pod> pods, BooleanSupplier isTooLate) {
        Evictor evictor = new Evictor(
                context,
                () -> stopping
                        || isTooLate.getAsBoolean()
                        || !context.lease().isCurrent()
                        || reserved
                                && context.elapsed().minus(reservedAt).compareTo(DrainReservation.EVICTION_WINDOW) > 0);
        evicted = evictor.evicted();
        return evictor.evict(pods)
                .whenCompleteAsync(
                        (done, failure) -> {
                            total += evictor.evicted().size();
                            if (failure == null) {
                                backoff.reset();
                            }
                        },
                        context.serial());
    }

    /** Schedules the next reconcile: immediately after success, or with backoff after a failure. */
    private void onOperationEnd(Throwable failure) {
        context.serial().execute(() -> {
            busy = false;
            if (failure != null) {
                KubeException cause = Evictor.cause(failure);
                waitReason = Causes.of(failure) instanceof StatefulSetEvictions.PostponedException postponed
                        ? postponed.getMessage()
                        : cause.getMessage();
                Duration wait = backoff.next(cause.retryAfter());
                notBefore = context.elapsed().plus(wait);
                context.reconcileAfter(wait);
            } else {
                context.reconcileAfter(Duration.ZERO);
            }
        });
    }

    /**
     * Removes the {@link DrainReservation} once the ReplicaSets have created replacements for the evicted pods. The
     * replacements prove that the ReplicaSet controller has seen the evictions.
     */
    private void releaseIfReplaced(DrainSnapshot snapshot) {
        boolean replaced = snapshot.sides(app)
                .map(sides -> sides.replicaSets().stream().allMatch(set -> {
                    long livePods = sides.pods().stream()
                            .filter(each -> !DrainedPods.isTerminating(each))
                            .filter(each -> Workloads.owns(set, each))
                            .count();
                    return livePods >= Workloads.replicas(set);
                }))
                .orElse(true);
        boolean gone =
                snapshot.of(app).stream().noneMatch(each -> wasEvicted(each) && !DrainedPods.isTerminating(each));
        Duration held = context.elapsed().minus(reservedAt);
        if (replaced && gone || held.compareTo(MAX_RESERVATION_TIME) >= 0 || stopping || evicted.isEmpty()) {
            releaseReservation();
        } else {
            context.reconcileAfter(MAX_RESERVATION_TIME.minus(held));
        }
    }

    private void releaseReservation() {
        busy = true;
        String namespace = app.substring(0, app.indexOf('/'));
        String name = app.substring(app.indexOf('/') + 1);
        cancelReservation(namespace, name).whenComplete((done, failure) -> {
            context.serial().execute(() -> reserved = failure != null);
            onOperationEnd(failure);
        });
    }

    /**
     * Removes this maintenance's eviction reservations from the stable and the canary Deployment. This includes
     * reservations that an earlier process wrote for the same maintenance.
     */
    private CompletableFuture<Void> cancelReservation(String namespace, String name) {
        return EvictablePodsReader.of(context.cluster(), namespace, name)
                .thenCompose(sides -> sides.isEmpty()
                        ? nothing()
                        : removeReservation(sides.get().stable()).thenCompose(done -> sides.get()
                                .canary()
                                .map(this::removeReservation)
                                .orElse(nothing())));
    }

    private CompletableFuture<Void> removeReservation(Deployment deployment) {
        boolean ours = DrainReservation.on(deployment)
                .filter(reservation -> reservation.by().equals(context.id()))
                .isPresent();
        return ours ? write(deployment, DrainReservation.remove(deployment)) : nothing();
    }

    /**
     * Takes over a {@link DrainReservation} that an earlier process left behind, so that the next reconcile removes it.
     */
    void adoptReservation() {
        reserved = true;
        reservedAt = context.elapsed();
        evicted = List.of();
    }

    private static CompletableFuture<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }
}
