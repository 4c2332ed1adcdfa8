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
 * Takes the pods of one app off the nodes of a round: as many at a time as may go, claimed before they are evicted
 * where the app is a Deployment, see {@link DrainReservation}. One thing is under way at a time.
 *
 * <p>Threads: everything on the maintenance's own executor.
 */
final class AppDrain {
    /** So long a claim is held at most: a ReplicaSet that cannot make pods is no reason to hold a release up. */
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

    /** Why its pods are still there, in words; empty if nothing holds them. */
    String standing() {
        return standing;
    }

    /** How many of its pods were evicted. */
    int total() {
        return total;
    }

    /** Whether nothing is under way and nothing claimed. */
    boolean idle() {
        return !busy && !claimed;
    }

    /** Evicts no more, and gives the claim back. */
    void stop() {
        stopping = true;
    }

    /**
     * Looks what can be done now.
     *
     * @param waiting pods of the app on the round's nodes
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

    /** Pods of a StatefulSet, a bare ReplicaSet, a Job: the usual share of them, and nobody to agree with. */
    private void evictOthers(DrainSnapshot objects, List<Pod> left) {
        if (JenkinsAgents.are(app)) {
            standing = "builds run there; a drain waits until they are through";
            return;
        }
        if (objects.of(app).stream().anyMatch(each -> wasEvicted(each) && !DrainedPods.leaving(each))) {
            // what is seen is older than the last eviction; news of it comes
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

    /** Those that are not available anyway, and as many others as may go. */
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

    /** The last look, with every claim in its place: the canary may be new, and the release may have been first. */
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

    /** Whatever came back: look again after a while, or when there is news. */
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
     * The ReplicaSets have as many pods as they want, without those that were evicted: their controller has seen it.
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

    /** Removes this maintenance's reservations from both Deployments, also those of an earlier process. */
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

    /** A claim that a process before this one left is taken up, to be given back in time. */
    void takeUp() {
        claimed = true;
        claimedAt = setting.elapsed();
        evicted = List.of();
    }

    private static CompletableFuture<Void> nothing() {
        return CompletableFuture.completedFuture(null);
    }
}
