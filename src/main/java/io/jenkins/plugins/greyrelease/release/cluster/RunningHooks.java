package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the Jobs and pods that Helm has started as hooks. They keep running if Helm is killed or times out. */
final class RunningHooks {
    private RunningHooks() {}

    /** Returns the hooks of the newest revision that have not finished, such as {@code job/migrate}. */
    static CompletableFuture<List<String>> find(Cluster cluster, String namespace, HelmHistory history) {
        Optional<HelmRevision> revision =
                history.latest().filter(entry -> !entry.isDeployed()).map(HelmHistory.Entry::content);
        Function<Kind<?>, List<String>> names =
                kind -> revision.map(each -> each.unfinishedHooks(kind.kind())).orElse(List.of());
        return jobs(cluster, namespace, names.apply(Kind.JOB))
                .thenCombine(pods(cluster, namespace, names.apply(Kind.POD)), (jobs, pods) -> Stream.concat(jobs, pods)
                        .map(Workloads::named)
                        .toList());
    }

    private static CompletableFuture<Stream<Job>> jobs(Cluster cluster, String namespace, List<String> names) {
        return Futures.all(names.stream()
                        .map(name -> KubeCalls.find(cluster, Kind.JOB, namespace, name))
                        .toList())
                .thenApply(found -> found.stream().flatMap(Optional::stream).filter(job -> !hasFinished(job)));
    }

    /** The role of a release can list pods, but cannot get one by name. */
    private static CompletableFuture<Stream<Pod>> pods(Cluster cluster, String namespace, List<String> names) {
        return names.isEmpty()
                ? CompletableFuture.completedFuture(Stream.empty())
                : cluster.list(Kind.POD, namespace, Selector.EVERYTHING).thenApply(all -> all.items().stream()
                        .filter(pod -> names.contains(pod.getMetadata().getName()) && !PodState.ended(pod)));
    }

    private static boolean hasFinished(Job job) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(each -> "True".equals(each.getStatus())
                                && List.of("Complete", "Failed").contains(each.getType()));
    }
}
