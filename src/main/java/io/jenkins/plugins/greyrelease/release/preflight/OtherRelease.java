package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseOrigin;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Describes a conflicting in-progress release to a user who wants to start one in the same cluster: its ID, who started
 * it and when, which process owns it, and what to do.
 */
public final class OtherRelease {
    /** The advice for superseding another release. */
    public static final String SUPERSEDE = "say supersede: true (grey run --supersede), which rolls it back first";

    /** A Lease that has not been renewed for this long belongs to a dead process. Affects only the message. */
    private static final Duration GONE = Duration.ofMinutes(2);

    private final Cluster cluster;
    private final ReleaseSpec asked;
    private final HasMetadata stable;
    private final Instant now;

    /**
     * @param asked the requested release, as resolved for this cluster
     * @param stable the workload with the other release's labels
     */
    public OtherRelease(Cluster cluster, ReleaseSpec asked, HasMetadata stable, Instant now) {
        this.cluster = cluster;
        this.asked = asked;
        this.stable = stable;
        this.now = now;
    }

    /** The description for each cluster that is in another release, by its name. Never fails. */
    static CompletableFuture<Map<String, Message>> words(
            Map<String, FleetMember> clusters,
            ReleaseSpec spec,
            List<PreflightResult.InProgress> others,
            ProcessContext engine) {
        CompletableFuture<Map<String, Message>> all = CompletableFuture.completedFuture(new TreeMap<>());
        for (PreflightResult.InProgress busy : others) {
            FleetMember member = clusters.get(busy.cluster());
            ReleaseSpec here = engine.supply().in(member.spec(), spec);
            Instant now = engine.scheduler().now();
            all = all.thenCombine(
                    new OtherRelease(member.cluster(), here, busy.stable(), now).words(), (map, words) -> {
                        map.put(busy.cluster(), words);
                        return map;
                    });
        }
        return all;
    }

    /** Never fails: what cannot be read is left out. */
    public CompletableFuture<Message> words() {
        String release = Workloads.label(stable, ReleaseLabels.RELEASE);
        CompletableFuture<String> origin = ReleaseOrigin.find(cluster, asked.namespace(), asked.app(), release)
                .thenApply(found -> found.map(each -> ", " + each.words()).orElse(""))
                .exceptionally(failure -> "");
        CompletableFuture<Optional<String>> driver = KubeCalls.find(
                        cluster, Kind.LEASE, asked.namespace(), ReleaseLabels.own(asked.app()))
                .thenApply(lease -> Optional.of(driver(lease)))
                .exceptionally(failure -> Optional.empty());
        return origin.thenCombine(driver, (begun, drives) -> {
            boolean left = drives.filter(String::isEmpty).isPresent();
            return Message.inCluster(
                    cluster.name(),
                    "release " + release + " of " + asked.app() + " is under way" + begun
                            + (left
                                    ? ", and nobody drives it"
                                    : drives.map(each -> ", driven by " + each).orElse("")) + ". "
                            + advice(left));
        });
    }

    /** Returns the process that is renewing the Lease, or an empty string if there is none. */
    private String driver(Optional<Lease> lease) {
        return lease.map(Lease::getSpec)
                .filter(spec -> spec.getRenewTime() == null
                        || spec.getRenewTime().toInstant().plus(GONE).isAfter(now.truncatedTo(ChronoUnit.SECONDS)))
                .map(spec -> Objects.toString(spec.getHolderIdentity(), ""))
                .orElse("");
    }

    private String advice(boolean left) {
        String back = "roll that release back (grey rollback --app " + asked.namespace() + "/" + asked.app()
                + ", or on the page of its run)";
        return RequestedTemplate.isOrigin(asked.change(), stable)
                ? "What is asked for is the version that ran before it: " + back + ", or " + SUPERSEDE
                : (left ? "Run that one again to go on with it, " : "Wait for its end, ") + back + ", or " + SUPERSEDE;
    }
}
