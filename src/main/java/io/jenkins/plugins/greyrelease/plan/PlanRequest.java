package io.jenkins.plugins.greyrelease.plan;

import io.jenkins.plugins.greyrelease.runtime.Hashes;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The input of a plan: the arguments of a release that a vote is bound to.
 *
 * @param app the name of the Deployment
 * @param clusters in order, without duplicates
 * @param batches the batch sizes, in order
 * @param spread how batches are distributed over the clusters
 * @param maxParallel the number of concurrent clusters with {@code sequence}
 * @param strict whether batches that exceed the total are rejected
 * @param policy the other arguments that a vote is bound to, as a canonical string
 */
public record PlanRequest(
        String app,
        String namespace,
        List<String> clusters,
        List<BatchSize> batches,
        Spread spread,
        int maxParallel,
        boolean strict,
        String policy) {

    public PlanRequest {
        clusters = List.copyOf(clusters);
        batches = List.copyOf(batches);
    }

    /** Returns a copy for these clusters. */
    public PlanRequest in(List<String> others) {
        return new PlanRequest(app, namespace, others, batches, spread, maxParallel, strict, policy);
    }

    /**
     * The SHA-256 of the request, as 64 hex digits. It excludes the desired pod counts, because they change while a
     * release runs and a restarted run must still find its release.
     */
    public String hash() {
        String canonical = String.join(
                "\n",
                "app=" + app,
                "namespace=" + namespace,
                "clusters=" + String.join(",", clusters),
                "batches=" + batches.stream().map(BatchSize::toString).collect(Collectors.joining(",")),
                "spread=" + spread,
                "maxParallel=" + maxParallel,
                "strict=" + strict,
                "policy=" + policy);
        return Hashes.sha256(canonical);
    }
}
