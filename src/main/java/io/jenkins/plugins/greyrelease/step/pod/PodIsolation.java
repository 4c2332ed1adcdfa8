package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.disruption.IsolatedPod;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Isolates one pod, unless that would affect the app's availability. {@link IsolationClaim} describes how concurrent
 * isolations are coordinated.
 *
 * <p>Only one API call is in progress at a time.
 */
final class PodIsolation {
    private static final int MAX_ATTEMPTS = 20;
    private static final int MAX_FAILED_WRITES = 2;
    /**
     * The number of times that this isolation pauses to wait for a concurrent isolation. If the other isolation's
     * {@link IsolationClaim} still exists afterwards, the process that created the claim was probably killed.
     */
    private static final int PAUSES_FOR_RIVALS = 3;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final StepEnvironment host;
    private final IsolatePodArgs args;
    private final Cluster cluster;
    private final String name;
    private final BooleanSupplier stopped;
    private volatile Duration clockOffset = Duration.ZERO;
    private volatile boolean claimed;
    private final AtomicInteger attempts = new AtomicInteger();
    private final AtomicInteger pauses = new AtomicInteger();
    private final AtomicInteger failedWrites = new AtomicInteger();

    PodIsolation(StepEnvironment host, IsolatePodArgs args, PodChoice choice, BooleanSupplier stopped) {
        this.host = host;
        this.args = args;
        this.cluster = choice.podContext().cluster();
        this.name = choice.name();
        this.stopped = stopped;
    }

    /**
     * Isolates the pod.
     *
     * @return a future for the isolated pod, which is empty if the step was stopped before the isolation. The future
     *     fails with a {@link RefusedException} if the pod must not be isolated
     */
    CompletableFuture<Optional<IsolatedPod>> run(PodContext podContext) {
        CompletableFuture<Optional<IsolatedPod>> isolated = readClock().thenCompose(read -> attempt(podContext));
        return isolated.handle((pod, failure) -> failure == null && pod.isPresent())
                .thenCompose(done -> done || !claimed ? CompletableFuture.completedFuture(null) : withdraw())
                .thenCompose(tidy -> isolated);
    }

    /**
     * Measures the difference between the cluster's clock and the local clock. The pod's deadline is relative to its
     * start time, which comes from the cluster's clock. If the local clock were behind, the pod would be terminated
     * early or immediately. The API server's time is taken from the response to a dry run.
     */
    private CompletableFuture<Void> readClock() {
        ConfigMap probe = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(args.namespace())
                .withName(ReleaseLabels.MANAGER + ".clock")
                .endMetadata()
                .build();
        return cluster.create(Kind.CONFIG_MAP, probe, WriteOptions.DRY_RUN)
                .thenAccept(created -> clockOffset = Duration.between(
                        host.scheduler().now(),
                        Instant.parse(created.getMetadata().getCreationTimestamp())))
                .exceptionally(failure -> {
                    log("cannot read the cluster's clock: " + Causes.describe(failure)
                            + ". Using the local clock to calculate the 'keep' deadline");
                    return null;
                });
    }

    private CompletableFuture<Optional<IsolatedPod>> attempt(PodContext podContext) {
        Optional<IsolatedPod> done = podContext.isolated(name);
        if (done.isPresent() || stopped.getAsBoolean()) {
            return CompletableFuture.completedFuture(done);
        }
        if (attempts.incrementAndGet() > MAX_ATTEMPTS) {
            throw rejected("cannot be isolated, because the pod keeps changing or other pods of the"
                    + " app are being isolated at the same time. Run the step again");
        }
        Pod pod = podContext.pods().stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> rejected("has terminated or is being deleted. Choose another pod"));
        Pod isolated = isolated(podContext, pod);
        if (PodState.ready(pod) && !args.force()) {
            List<ServingPods> groups = ServingPods.of(
                    podContext, pod, host.batch().map(EnclosingBatch::release).orElse(""));
            groups.stream().filter(group -> group.spare() < 0).findFirst().ifPresent(group -> {
                throw rejected("is ready and cannot be isolated safely: " + group.problem() + ", or set 'force'");
            });
            if (host.isDryRun()) {
                // A dry run cannot store a claim, and competes with no other isolation.
                return write(pod, isolated);
            }
            if (!IsolationClaim.isOn(pod)) {
                claimed = true;
                return write(pod, IsolationClaim.with(pod, host.by()));
            }
            SortedSet<String> rivals = new TreeSet<>();
            groups.forEach(group ->
                    group.rivals().forEach(each -> rivals.add(each.getMetadata().getName())));
            if (!rivals.isEmpty()) {
                return compete(rivals).thenCompose(settled -> retry());
            }
        }
        return write(pod, isolated);
    }

    private Pod isolated(PodContext podContext, Pod pod) {
        LabelRemoval labels = LabelRemoval.of(pod.getMetadata().getLabels(), podContext.finders());
        labels.staying().stream()
                .filter(each -> each.role() == PodFinder.Role.OWNS)
                .findFirst()
                .ifPresent(owner -> {
                    throw new RefusedException(
                            "cannot isolate the pod: " + owner.named() + " in " + cluster.name()
                                    + " would adopt the pod, because its selector would still match after the pod's labels are removed. Change the selector first");
                });
        Instant now = host.scheduler().now().plus(clockOffset);
        return IsolatedPod.of(
                IsolationClaim.without(pod), labels.kept(), args.deployment(), host.by(), now, args.keep());
    }

    /**
     * Updates the pod. If the response is lost, the update may still have been applied. The pod is therefore read again
     * before the step fails.
     */
    private CompletableFuture<Optional<IsolatedPod>> write(Pod seen, Pod desired) {
        return cluster.update(Kind.POD, seen, desired, WriteOptions.FOR_REAL)
                .thenApply(written ->
                        IsolatedPod.read(cluster.name(), written).filter(pod -> !IsolationClaim.isOn(desired)))
                .exceptionally(failure -> {
                    KubeException cause = KubeException.of(cluster.name(), "isolate pod " + name, failure);
                    boolean changed = cause.reason() == Reason.CONFLICT || cause.reason() == Reason.NOT_FOUND;
                    if (changed || cause.passing() && failedWrites.incrementAndGet() <= MAX_FAILED_WRITES) {
                        return Optional.empty();
                    }
                    throw cause;
                })
                .thenCompose(done -> done.isPresent() ? CompletableFuture.completedFuture(done) : retry());
    }

    /**
     * Resolves a race with concurrent isolations of other pods. The isolation whose pod name comes first alphabetically
     * removes the competing claims and proceeds. The other isolations wait, so that they do not keep removing each
     * other's claims.
     */
    private CompletableFuture<?> compete(SortedSet<String> rivals) {
        if (name.compareTo(rivals.first()) < 0 || pauses.incrementAndGet() > PAUSES_FOR_RIVALS) {
            pauses.set(0);
            return Futures.all(rivals.stream()
                    .map(rival -> IsolationClaim.remove(cluster, args.namespace(), rival))
                    .toList());
        }
        CompletableFuture<Void> paused = new CompletableFuture<>();
        host.scheduler().after(PAUSE, () -> paused.complete(null));
        return paused;
    }

    private CompletableFuture<Optional<IsolatedPod>> retry() {
        return PodContext.read(cluster, args.namespace(), args.deployment()).thenCompose(this::attempt);
    }

    private CompletableFuture<Void> withdraw() {
        return IsolationClaim.remove(cluster, args.namespace(), name).exceptionally(failure -> {
            log("failed to remove the temporary isolation marker from pod " + name + ": " + Causes.describe(failure)
                    + ". The marker is harmless. Run 'grey isolate --list' to see whether the pod was isolated");
            return null;
        });
    }

    private RefusedException rejected(String problem) {
        return new RefusedException("pod " + name + " in " + cluster.name() + " " + problem + ". Nothing was changed");
    }

    private void log(String message) {
        host.log("[" + cluster.name() + "] " + message);
    }
}
