package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.lockstep.ObjectsSnapshot;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads an {@link ObjectsSnapshot} from the API server. */
record ObjectsReader(FleetMember member, RolloutSettings settings) {
    /** The result of one read. */
    private record Read<T>(Optional<T> value, Optional<KubeException> failure) {}

    /**
     * Reads the journal and its objects. The future never fails, because an unreadable object must not block the
     * rollback of pods.
     *
     * @param known the previous snapshot, whose journal is kept if the Secret can no longer be read
     */
    CompletableFuture<ObjectsSnapshot> read(ObjectsSnapshot known) {
        Cluster cluster = member.cluster();
        String name = Journal.secretName(settings.app(), settings.release());
        CompletableFuture<Read<List<HasMetadata>>> workloads =
                capture(KubeCalls.workloads(cluster, settings.namespace()));
        return capture(KubeCalls.find(cluster, Kind.SECRET, settings.namespace(), name))
                .thenCompose(found -> {
                    Optional<Secret> secret = found.value().flatMap(each -> each);
                    Optional<Journal> journal = secret.equals(known.secret())
                            ? known.journal()
                            : secret.flatMap(Journal::read).or(known::journal);
                    Map<String, CompletableFuture<Read<Optional<HasMetadata>>>> reads = new LinkedHashMap<>();
                    journal.ifPresent(each -> readObjects(each, reads));
                    CompletableFuture<Read<HelmHistory>> helm = capture(journal.flatMap(Journal::helmPlan)
                            .map(plan -> HelmHistory.read(cluster, settings.namespace(), plan.release()))
                            .orElseGet(() -> CompletableFuture.completedFuture(null)));
                    CompletableFuture<Read<List<String>>> hooks = helm.thenCompose(history -> capture(RunningHooks.find(
                            cluster, settings.namespace(), history.value().orElse(HelmHistory.EMPTY))));
                    return Futures.all(reads.values())
                            .thenCombine(hooks, (all, running) -> all)
                            .thenCombine(workloads, (all, running) -> {
                                Map<String, Optional<HasMetadata>> objects = new HashMap<>();
                                reads.forEach((named, read) ->
                                        read.join().value().ifPresent(live -> objects.put(named, live)));
                                Optional<KubeException> failure = Stream.concat(
                                                Stream.<Read<?>>of(found, running, helm.join(), hooks.join()),
                                                all.stream())
                                        .flatMap(each -> each.failure().stream())
                                        .findFirst();
                                return new ObjectsSnapshot(
                                        secret,
                                        journal,
                                        objects,
                                        running.value().orElse(List.of()),
                                        helm.join().value(),
                                        hooks.join().value().orElse(List.of()),
                                        failure);
                            });
                });
    }

    private void readObjects(Journal journal, Map<String, CompletableFuture<Read<Optional<HasMetadata>>>> reads) {
        BiConsumer<Kind<HasMetadata>, String> read = (kind, name) -> reads.put(
                kind.named(name), capture(KubeCalls.find(member.cluster(), kind, settings.namespace(), name)));
        // Anyone who can write Secrets can write a journal, so the allow-list applies to it too.
        journal.objects().stream()
                .filter(each ->
                        ObjectKinds.of(member.spec()).allowed(each.after()).isPresent())
                .filter(each -> each.after().at("/metadata/namespace").asText().equals(settings.namespace()))
                .forEach(each -> read.accept(each.kind(), each.name()));
        journal.helmPlan().ifPresent(plan -> plan.kept().forEach(each -> read.accept(each.kind(), each.name())));
    }

    private <T> CompletableFuture<Read<T>> capture(CompletableFuture<T> call) {
        return call.handle((value, failure) -> new Read<>(
                Optional.ofNullable(value),
                Optional.ofNullable(failure)
                        .map(each -> KubeCalls.cause(member.name(), "read the objects of the manifests", each))));
    }
}
