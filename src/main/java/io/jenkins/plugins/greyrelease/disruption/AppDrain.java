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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Evicts one app's pods from the nodes of a round, as many at a time as are allowed. For a Deployment, the pods are
 * reserved before they are evicted, see {@link DrainReservation}. Only one operation is in progress at a time.
 *
 * <p>Runs on the maintenance's serial executor.
 */
final class AppDrain {
    /** Limits how long a reservation is held, so that a ReplicaSet that cannot create pods does not block a release. */
    private static final Duration LONGEST_CLAIM = Duration.ofMinutes(5);

    private final String app;
    private final DrainContext setting;
    private final Backoff backoff;
    private boolean busy;
    private boolean stopping;
    private boolean claimed;
    private Duration claimedAt = Duration.ZERO;
    private Duration notBefore = Duration.ZERO;
    private List<String> evicted = List.of();
    private String standing = "";
    private int total;

    AppDrain(String app, DrainContext setting) {
        this.app = app;
        this.setting = setting;
        this.backoff = new Backoff(setting.ids(), Duration.ofSeconds(1), Duration.ofSeconds(10));
    }

    /** Returns the reason why pods remain, or an empty string if nothing blocks them. */
    String standing() {
        return standing;
    }

    /** Returns the number of pods evicted so far. */
    int total() {
        return total;
    }

    /** Whether no operation is in progress and no reservation is held. */
    boolean idle() {
        return !busy && !claimed;
    }

    /** Stops evicting and releases the reservation. */
    void stop() {
        stopping = true;
    }

    /**
     * Starts the next possible action.
     *
     * @param waiting the app's pods on the round's nodes
     */
    void look(DrainSnapshot objects, List<Pod> waiting) {
        if (busy) {
            return;
        }
        if (claimed) {
            giveBackIfMade(objects);
            return;
        }
        List<Pod> left =
                waiting.stream().filter(each -> !DrainedPods.leaving(each)).toList();
        if (left.isEmpty() || stopping || setting.elapsed().compareTo(notBefore) < 0) {
            return;
        }
        Optional<Deployment> deployment = objects.deployment(app);
        if (deployment.isEmpty()) {
            evictOthers(objects, left);
        } else if (unready(left).isEmpty() && slack(objects).pods() == 0) {
            standing = said(slack(objects));
        } else {
            claim(deployment.get(), objects.atOnce(app), left);
        }
    }

    private EvictablePods slack(DrainSnapshot objects) {
        return EvictablePods.of(objects.sides(app).orElseThrow(), objects.atOnce(app), setting.id());
    }

    private static List<Pod> unready(List<Pod> pods) {
        return pods.stream().filter(each -> !DrainedPods.ready(each)).toList();
    }

    private String said(EvictablePods slack) {
        String who = slack.release().isEmpty() ? "" : ", release " + slack.release() + " of it is under way";
        return slack.moving()
                ? app + " is in the hand-over of release " + slack.release()
                : app + " has " + slack.certain() + " available pods and must keep " + slack.floor() + who;
    }

    /**
     * Evicts pods of a StatefulSet, bare ReplicaSet or Job, up to the usual share. No reservation is needed, because no
     * release competes for them.
     */
    private void evictOthers(DrainSnapshot objects, List<Pod> left) {
        if (JenkinsAgents.are(app)) {
            standing = "builds run there; a drain waits until they are through";
            return;
        }
        if (objects.of(app).stream().anyMatch(each -> wasEvicted(each) && !DrainedPods.leaving(each))) {
            // The snapshot predates the last eviction. A watch event will follow.
            return;
        }
        int floor = objects.wanted(app) - Math.max(1, objects.atOnce(app));
        int spare = Math.max(0, objects.available(app) - floor);
        List<Pod> apart = left.stream().filter(objects::apart).toList();
        List<Pod> going = going(apart, spare);
        if (going.isEmpty()) {
            standing = apart.isEmpty()
                    ? "the Deployment or ReplicaSet of " + app + " is not known yet, or gone"
                    : app + " has " + objects.available(app) + " available pods and must keep " + floor;
            return;
        }
        busy = true;
        evict(going).whenComplete((done, failure) -> over(failure));
    }

    private boolean wasEvicted(Pod pod) {
        return evicted.contains(pod.getMetadata().getUid());
    }

    /** Selects all unavailable pods, and as many available pods as may be evicted. */
    private static List<Pod> going(List<Pod> left, int spare) {
        List<Pod> going = new ArrayList<>(unready(left));
        left.stream().filter(DrainedPods::ready).limit(spare).forEach(going::add);
        return going;
    }

    private void claim(Deployment seen, int atOnce, List<Pod> left) {
        busy = true;
        String namespace = seen.getMetadata().getNamespace();
        String name = seen.getMetadata().getName();
        read(namespace, name)
                .thenComposeAsync(
                        sides -> {
                            EvictablePods slack = EvictablePods.of(sides, atOnce, setting.id());
                            List<Pod> going = going(left, slack.pods());
                            int taken = (int)
                                    going.stream().filter(DrainedPods::ready).count();
                            standing = taken == 0 ? said(slack) : "";
                            if (taken == 0 || slack.moving()) {
                                return slack.moving() ? nothing() : evict(going);
                            }
                            claimed = true;
                            claimedAt = setting.elapsed();
                            DrainReservation claim = new DrainReservation(taken, setting.id());
                            return write(sides.stable(), claim.put(sides.stable()))
                                    .thenCompose(done -> sides.canary()
                                            .map(canary -> write(canary, claim.put(canary)))
                                            .orElse(nothing()))
                                    .thenCompose(done -> read(namespace, name))
                                    .thenComposeAsync(after -> verified(after, atOnce, claim, going), setting.serial());
                        },
                        setting.serial())
                .whenComplete((done, failure) -> over(failure));
    }

    /**
     * Checks again once all reservations are written, because a canary may have appeared or a release may have acted
     * first.
     */
    private CompletableFuture<Void> verified(
            EvictablePods.Sides after, int atOnce, DrainReservation claim, List<Pod> going) {
        EvictablePods slack = EvictablePods.of(after, atOnce, setting.id());
        boolean everywhere =
                DrainReservation.on(after.stable()).filter(claim::equals).isPresent()
                        && after.canary()
                                .map(each -> DrainReservation.on(each)
                                        .filter(claim::equals)
                                        .isPresent())
                                .orElse(true);
        if (stopping || !everywhere || slack.moving() || slack.pods() < claim.pods()) {
            standing = said(slack);
            return nothing();
        }
        claimedAt = setting.elapsed();
        return evict(going);
    }

    private CompletableFuture<EvictablePods.Sides> read(String namespace, String name) {
        return EvictablePodsReader.of(setting.cluster(), namespace, name)
                .thenApply(found -> found.orElseThrow(() -> new KubeException(
                        setting.cluster().name(), "read " + app, Reason.NOT_FOUND, 404, "the Deployment is gone")));
    }

    private CompletableFuture<Void> write(Deployment seen, Deployment wanted) {
        return setting.cluster()
                .update(Kind.DEPLOYMENT, seen, wanted, WriteOptions.FOR_REAL)
                .thenApply(done -> null);
    }

    private CompletableFuture<Void> evict(List<Pod> pods) {
        Evictor evictor = new Evictor(
                setting,
                () -> stopping
                        || !setting.lease().fresh()
                        || claimed && setting.elapsed().minus(claimedAt).compareTo(DrainReservation.FRESH) > 0);
        evicted = evictor.evicted();
        return evictor.evict(pods)
                .whenCompleteAsync(
                        (done, failure) -> {
                            total += evictor.evicted().size();
                            if (failure == null) {
                                backoff.reset();
                            }
                        },
                        setting.serial());
    }

    /** Schedules the next reconcile: immediately after success, or with backoff after a failure. */
    private void over(Throwable failure) {
        setting.serial().execute(() -> {
            busy = false;
            if (failure != null) {
                KubeException cause = Evictor.cause(failure);
                standing = cause.getMessage();
                Duration wait = backoff.next(cause.retryAfter());
                notBefore = setting.elapsed().plus(wait);
                setting.lookAfter(wait);
            } else {
                setting.lookAfter(Duration.ZERO);
            }
        });
    }

    /**
     * Releases the reservation once the ReplicaSets have created replacements for the evicted pods, which proves that
     * their controller has seen the evictions.
     */
    private void giveBackIfMade(DrainSnapshot objects) {
        boolean made = objects.sides(app)
                .map(sides -> sides.replicaSets().stream().allMatch(set -> {
                    long there = sides.pods().stream()
                            .filter(each -> !DrainedPods.leaving(each))
                            .filter(each -> Workloads.owns(set, each))
                            .count();
                    return there >= Workloads.replicas(set);
                }))
                .orElse(true);
        boolean gone = objects.of(app).stream().noneMatch(each -> wasEvicted(each) && !DrainedPods.leaving(each));
        Duration held = setting.elapsed().minus(claimedAt);
        if (made && gone || held.compareTo(LONGEST_CLAIM) >= 0 || stopping || evicted.isEmpty()) {
            giveBack();
        } else {
            setting.lookAfter(LONGEST_CLAIM.minus(held));
        }
    }

    private void giveBack() {
        busy = true;
        String namespace = app.substring(0, app.indexOf('/'));
        String name = app.substring(app.indexOf('/') + 1);
        giveBack(namespace, name).whenComplete((done, failure) -> {
            setting.serial().execute(() -> claimed = failure != null);
            over(failure);
        });
    }

    /** Removes this maintenance's reservations from both Deployments, including those of an earlier process. */
    private CompletableFuture<Void> giveBack(String namespace, String name) {
        return EvictablePodsReader.of(setting.cluster(), namespace, name)
                .thenCompose(sides -> sides.isEmpty()
                        ? nothing()
                        : off(sides.get().stable())
                                .thenCompose(done ->
                                        sides.get().canary().map(this::off).orElse(nothing())));
    }

    private CompletableFuture<Void> off(Deployment deployment) {
        boolean ours = DrainReservation.on(deployment)
                .filter(claim -> claim.by().equals(setting.id()))
                .isPresent();
        return ours ? write(deployment, DrainReservation.off(deployment)) : nothing();
    }

    /** Adopts a reservation left by an earlier process, so that it is released promptly. */
    void takeUp() {
        claimed = true;
        claimedAt = setting.elapsed();
        evicted = List.of();
    }

    private static CompletableFuture<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }
}
