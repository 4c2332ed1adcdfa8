package io.jenkins.plugins.greyrelease.cli.dump;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.pod.ExecPods;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Finds the dumps of an app. A cluster or pod that cannot be read does not hide the others. */
public final class DumpSearch {
    private static final int MAX_PARALLEL = 10;

    private final AppKey app;
    private final SortedMap<String, Throwable> failures = Collections.synchronizedSortedMap(new TreeMap<>());

    public DumpSearch(AppKey app) {
        this.app = app;
    }

    /** The failures so far. Each key describes the operation that has failed. */
    public Map<String, Throwable> failures() {
        return new TreeMap<>(failures);
    }

    /** Returns the app's pods that can have dumps. Runs no command. */
    public List<DumpPod> pods(List<Cluster> clusters) throws InterruptedException {
        return all(clusters.stream()
                .map(cluster -> orNone(
                        "list the pods in cluster " + cluster.name(),
                        cluster.get(Kind.DEPLOYMENT, app.namespace(), app.app())
                                .thenCompose(deployment -> ExecPods.of(cluster, deployment))
                                .thenApply(pods -> pods.stream()
                                        .map(pod -> new DumpPod(cluster, pod))
                                        .filter(DumpPod::canHaveDumps)
                                        .sorted(Comparator.comparing(DumpPod::name))
                                        .toList())))
                .toList());
    }

    /**
     * Records the access in the app's history, and then lists the files of the pods.
     *
     * @param entry returns the history entry for the number of pods in a cluster
     */
    public List<DumpFile> files(List<DumpPod> pods, IntFunction<AppActionLog.Entry> entry) throws InterruptedException {
        Map<String, List<DumpPod>> byCluster = pods.stream()
                .collect(Collectors.groupingBy(pod -> pod.cluster().name(), TreeMap::new, Collectors.toList()));
        List<DumpPod> recorded = all(byCluster.values().stream()
                .map(own -> orNone(
                        "record the access in cluster " + own.get(0).cluster().name(),
                        AppActionLog.add(own.get(0).cluster(), app.namespace(), app.app(), entry.apply(own.size()))
                                .thenApply(done -> own)))
                .toList());
        List<DumpFile> files = new ArrayList<>();
        for (int first = 0; first < recorded.size(); first += MAX_PARALLEL) {
            files.addAll(all(recorded.stream()
                    .skip(first)
                    .limit(MAX_PARALLEL)
                    .map(pod -> orNone("list the dumps of " + pod.describe(), pod.files()))
                    .toList()));
        }
        return files;
    }

    private <T> CompletableFuture<List<T>> orNone(String operation, CompletableFuture<List<T>> request) {
        return request.exceptionally(failure -> {
            failures.put(operation, Causes.of(failure));
            return List.of();
        });
    }

    private static <T> List<T> all(List<CompletableFuture<List<T>>> requests) throws InterruptedException {
        return LiveSession.await(Futures.all(requests)).stream()
                .flatMap(List::stream)
                .toList();
    }
}
