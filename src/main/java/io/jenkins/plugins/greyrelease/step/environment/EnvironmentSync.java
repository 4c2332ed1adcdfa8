package io.jenkins.plugins.greyrelease.step.environment;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Writes the objects of a plan, and waits until its workloads are ready. */
final class EnvironmentSync {

    private static final List<Kind<?>> WORKLOADS = List.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.JOB);

    private final Cluster cluster;
    private final EnvironmentPlan plan;
    private final EnvironmentHold hold;
    private final Polling polling;
    private final SyncDecision decision;

    /** @param id must differ from that of every earlier sync */
    EnvironmentSync(Cluster cluster, EnvironmentPlan plan, EnvironmentHold hold, Polling polling, String id) {
        this.cluster = cluster;
        this.plan = plan;
        this.hold = hold;
        this.polling = polling;
        this.decision = new SyncDecision(plan.objects(), id);
    }

    CompletableFuture<Void> run() {
        return polling.until(this::writeAll).thenCompose(written -> polling.until(this::unready));
    }

    private CompletableFuture<List<String>> writeAll() {
        return list(SyncDecision.KINDS, Selector.EVERYTHING)
                .thenApply(decision::next)
                .thenCompose(next -> next.writes().isEmpty()
                        ? hold.verify().thenApply(held -> next.awaited())
                        : Futures.inOrder(next.writes(), this::write).thenCompose(written -> writeAll()));
    }

    /** The hold is verified after the object was read, so a newer build's write either follows or causes a conflict. */
    private CompletableFuture<Void> write(SyncDecision.Write write) {
        polling.requireRunning();
        return hold.verify().thenCompose(held -> send(write).exceptionallyCompose(failure -> {
            // A deleted namespace causes errors that would otherwise hide the reason.
            return hold.verify().thenCompose(still -> CompletableFuture.failedFuture(withoutSecrets(failure)));
        }));
    }

    private CompletableFuture<Void> send(SyncDecision.Write write) {
        HasMetadata object = write.after().or(write::before).orElseThrow();
        Kind<HasMetadata> kind = ObjectKinds.kindOf(ObjectContent.of(object));
        if (write.before().isEmpty()) {
            return cluster.create(kind, object, WriteOptions.FOR_REAL).thenApply(created -> null);
        }
        ObjectMeta meta = object.getMetadata();
        DeleteOptions.Propagation propagation =
                WORKLOADS.contains(kind) ? DeleteOptions.Propagation.FOREGROUND : DeleteOptions.Propagation.BACKGROUND;
        CompletableFuture<Void> sent = write.after().isPresent()
                ? cluster.update(kind, write.before().get(), object, WriteOptions.FOR_REAL)
                        .thenApply(updated -> null)
                : cluster.delete(
                        kind,
                        plan.namespace(),
                        meta.getName(),
                        DeleteOptions.of(propagation, meta.getUid()).at(meta.getResourceVersion()));
        // The next pass creates an object that has disappeared.
        return KubeCalls.orElse(sent, null);
    }

    private KubeException withoutSecrets(Throwable failure) {
        KubeException cause = KubeException.of(cluster.name(), "write to namespace " + plan.namespace(), failure);
        String answer = ObjectContent.withoutValues(cause.answer(), plan.objects());
        return answer.equals(cause.answer())
                ? cause
                : new KubeException(
                        cluster.name(),
                        "write to namespace " + plan.namespace(),
                        cause.reason(),
                        cause.status(),
                        answer);
    }

    private CompletableFuture<List<String>> unready() {
        Set<String> names = new TreeSet<>(plan.changed());
        names.addAll(plan.copied());
        return list(WORKLOADS, EnvironmentLabels.ALL)
                .thenCombine(cluster.list(Kind.POD, plan.namespace(), Selector.EVERYTHING), (all, pods) -> {
                    List<HasMetadata> workloads = all.stream()
                            .filter(each -> names.contains(Workloads.named(each)))
                            .toList();
                    List<HasMetadata> failed =
                            workloads.stream().filter(Readiness::hasFailed).toList();
                    if (!failed.isEmpty()) {
                        throw new EnvironmentException(
                                Status.FAILURE,
                                String.join("; ", Readiness.waiting(failed, pods.items()))
                                        + ". Set 'keep' to read the logs of its pods");
                    }
                    List<String> waiting = new ArrayList<>(Readiness.waiting(workloads, pods.items()));
                    workloads.forEach(each -> names.remove(Workloads.named(each)));
                    names.forEach(each -> waiting.add(each + " was deleted"));
                    return waiting;
                })
                .thenCompose(waiting -> hold.verify().thenApply(held -> waiting));
    }

    private CompletableFuture<List<HasMetadata>> list(List<Kind<?>> kinds, LabelSelector selector) {
        return Futures.all(kinds.stream()
                        .map(kind -> cluster.list(kind.untyped(), plan.namespace(), selector))
                        .toList())
                .thenApply(all ->
                        all.stream().flatMap(each -> each.items().stream()).toList());
    }
}
