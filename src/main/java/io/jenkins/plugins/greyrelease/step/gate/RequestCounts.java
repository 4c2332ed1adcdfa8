package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.metric.ClusterTraffic;
import io.jenkins.plugins.greyrelease.metric.CountedPod;
import io.jenkins.plugins.greyrelease.metric.Measurement;
import io.jenkins.plugins.greyrelease.metric.PodCount;
import io.jenkins.plugins.greyrelease.metric.VersionCounts;
import io.jenkins.plugins.greyrelease.metric.VersionMetrics;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.gate.GateProgress.Reading;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Counts the requests that the old and the new version have received.
 *
 * @param clusterMetrics the metrics of each cluster
 * @param since when the gate started
 * @param clock the time at which to read the counters, or empty for the current time
 * @param traffic supplies the traffic split of each cluster
 */
record RequestCounts(
        MetricGateArgs args,
        List<VersionMetrics> clusterMetrics,
        Instant since,
        Supplier<Optional<Instant>> clock,
        Supplier<Map<String, ClusterTraffic>> traffic)
        implements GateWatch.Source {

    @Override
    public List<String> worse() {
        return List.of("the new version is worse than the old version");
    }

    @Override
    public long minimum() {
        return args.minRequests();
    }

    @Override
    public CompletableFuture<List<Reading>> read() {
        Optional<Instant> time = clock.get();
        Map<String, ClusterTraffic> now = traffic.get();
        return Futures.all(clusterMetrics.stream()
                        .map(metrics -> metrics.read(from(), time))
                        .toList())
                .thenApply(all -> {
                    Map<CountedPod, PodCount> counts = new HashMap<>();
                    // Count each pod only once. A metrics server that cannot distinguish clusters returns the same pods
                    // for every cluster.
                    Set<String> pods = new HashSet<>();
                    boolean isUnique = !args.requests().isByService()
                            && clusterMetrics.stream().noneMatch(VersionMetrics::repeatsPodNames);
                    all.forEach(versionMetrics -> versionMetrics.forEach((pod, count) -> {
                        if (!isUnique || pods.add(pod.name())) {
                            counts.put(pod, count);
                        }
                    }));
                    return List.of(new Reading(counts, now));
                });
    }

    /**
     * Returns the start of the time range to query, which is earlier than the start of the gate. Some metrics servers
     * count only the requests within that range, and omit pods that received none. The early start keeps such pods from
     * being left out of the first reading.
     */
    private Instant from() {
        return since.minus(Measurement.WARM_UP);
    }

    @Override
    public CompletableFuture<Optional<String>> mismatch(VersionCounts sum) {
        if (Math.min(sum.canary(), sum.stable()) >= minimum()
                && sum.canaryBad() == sum.canary()
                && sum.stableBad() == sum.stable()) {
            return CompletableFuture.completedFuture(
                    Optional.of("the versions cannot be compared, because every request of both"
                            + " versions was counted as failed or slow. If the app is healthy,"
                            + " correct the counter in 'bad' or increase 'slowerThan'"));
        }
        Optional<Instant> time = clock.get();
        return Futures.all(clusterMetrics.stream()
                        .map(metrics -> metrics.mismatch(from(), time))
                        .toList())
                .thenApply(all -> all.stream().flatMap(Optional::stream).findFirst());
    }

    @Override
    public GateVerdict tooFew(String reason, String advice) {
        return new GateVerdict("too few", args.tooFew(), reason, advice);
    }

    @Override
    public GateVerdict shortage(VersionCounts sum) {
        String action = sum.canary() + sum.stable() == 0
                ? "check that the app receives requests other than health probes, and that 'preset' is correct"
                : "increase 'measure', send more traffic to the " + (sum.canary() < minimum() ? "new" : "old")
                        + " version, or lower 'minRequests'";
        return tooFew(
                "too few requests: each version needs " + minimum() + ", but the new version received " + sum.canary()
                        + " and the old version received " + sum.stable(),
                action);
    }

    static String describe(VersionCounts sum) {
        return "new version: " + rate(sum.canaryBad(), sum.canary()) + "; old version: "
                + rate(sum.stableBad(), sum.stable());
    }

    private static String rate(long bad, long all) {
        return bad + " of " + all + " requests bad"
                + (all == 0 ? "" : String.format(Locale.ROOT, ", %.2f %%", 100.0 * bad / all));
    }

    /** Describes one version's requests for the release's page. */
    static Message figure(long bad, long all) {
        return all == 0
                ? Message.NONE
                : Message.of(
                        "gate.requests",
                        "{0} % ({1} of {2} requests)",
                        String.format(Locale.ROOT, "%.2f", 100.0 * bad / all),
                        bad,
                        all);
    }
}
