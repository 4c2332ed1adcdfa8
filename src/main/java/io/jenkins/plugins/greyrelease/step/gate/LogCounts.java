package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.metric.ClusterTraffic;
import io.jenkins.plugins.greyrelease.metric.CountedPod;
import io.jenkins.plugins.greyrelease.metric.VersionCounts;
import io.jenkins.plugins.greyrelease.metric.VersionLogs;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Counts two things for each version: container restarts, and log lines that match the error pattern.
 *
 * @param clusterLogs the logs of each cluster
 * @param onTooFew the action if there is too little data
 */
record LogCounts(List<VersionLogs> clusterLogs, BatchTraffic traffic, GateEnd onTooFew) implements GateWatch.Source {
    private static final int MIN_SECONDS = 60;

    @Override
    public List<String> worse() {
        return List.of(
                "the error pattern matches more often in the logs of the"
                        + " new version than in the logs of the old version",
                "the containers of the new version restart more often than those of the old version");
    }

    @Override
    public long minimum() {
        return MIN_SECONDS;
    }

    @Override
    public CompletableFuture<List<GateProgress.Reading>> read() {
        return Futures.all(clusterLogs.stream().map(VersionLogs::read).toList()).thenApply(all -> {
            GateProgress.Reading lines = new GateProgress.Reading(new HashMap<>(), new HashMap<>());
            GateProgress.Reading restarts = new GateProgress.Reading(new HashMap<>(), new HashMap<>());
            for (int i = 0; i < all.size(); i++) {
                BatchVersions versions = traffic.versions().get(i);
                String cluster = versions.cluster();
                Set<CountedPod> pods = all.get(i).restarts().keySet();
                long canaries = pods.stream().filter(CountedPod::canary).count();
                ClusterTraffic load =
                        traffic.split(versions).perPod(canaries, pods.size() - canaries, traffic.baseline(0, cluster));
                lines.counts().putAll(all.get(i).lines());
                lines.traffic().put(cluster, load);
                // Unlike the number of log lines, the number of restarts is not adjusted for the amount of traffic. A
                // pod should not restart more often just because it receives more requests.
                restarts.counts().putAll(all.get(i).restarts());
                restarts.traffic().put(cluster, new ClusterTraffic(load.old(), 1, 1, traffic.baseline(1, cluster)));
            }
            return List.of(lines, restarts);
        });
    }

    @Override
    public GateVerdict tooFew(String reason, String advice) {
        return new GateVerdict("too few", onTooFew, reason, advice);
    }

    @Override
    public GateVerdict shortage(VersionCounts read) {
        return tooFew(
                "not enough log data: the gate needs " + MIN_SECONDS + " s of logs from each version, but read "
                        + read.canary() + " s from the new version and " + read.stable() + " s from the old version",
                "increase 'measure'");
    }

    static String describe(List<VersionCounts> sums) {
        VersionCounts lines = sums.get(0);
        VersionCounts restarts = sums.get(1);
        return "new version: " + rate(lines.canaryBad(), lines.canary()) + ", "
                + CountText.of(restarts.canaryBad(), "restart") + "; old version: "
                + rate(lines.stableBad(), lines.stable()) + ", " + CountText.of(restarts.stableBad(), "restart");
    }

    private static String rate(long seconds, long read) {
        return read == 0
                ? "no logs read"
                : String.format(Locale.ROOT, "%.1f matches per minute per pod", 60.0 * seconds / read);
    }

    /** Describes one version's logs for the release's page. */
    static Message figure(long matches, long seconds, long restarts) {
        return seconds == 0 && restarts == 0
                ? Message.NONE
                : Message.of(
                        "gate.log-rate",
                        "{0} matches per minute per pod, restarts: {1}",
                        String.format(Locale.ROOT, "%.1f", 60.0 * matches / Math.max(1, seconds)),
                        restarts);
    }
}
