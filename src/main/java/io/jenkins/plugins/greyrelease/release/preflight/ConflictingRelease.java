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
 * Describes a release in progress that blocks a new release in the same cluster. The description gives the release ID,
 * who started the release and when, which process owns it, and what the user can do.
 */
public final class ConflictingRelease {
    /** The advice for superseding another release. */
    public static final String SUPERSEDE = "set 'supersede' to roll it back automatically before this release starts";

    /**
     * If a Lease has not been renewed for this long, the message says that its holder is no longer running. This value
     * has no effect on Lease takeover.
     */
    private static final Duration STALE_LEASE_AGE = Duration.ofMinutes(2);

    private final Cluster cluster;
    private final ReleaseSpec requested;
    private final HasMetadata stable;
    private final Instant now;

    /**
     * @param requested the requested release, as resolved for this cluster
     * @param stable the workload that has the labels of the release in progress
     */
    public ConflictingRelease(Cluster cluster, ReleaseSpec requested, HasMetadata stable, Instant now) {
        this.cluster = cluster;
        this.requested = requested;
        this.stable = stable;
        this.now = now;
    }

    /**
     * Returns a description of the conflicting release for each blocked cluster, keyed by cluster name. The future
     * never fails.
     */
    static CompletableFuture<Map<String, Message>> describe(
            Map<String, FleetMember> clusters,
            ReleaseSpec spec,
            List<PreflightResult.InProgress> others,
            ProcessContext process) {
        CompletableFuture<Map<String, Message>> all = CompletableFuture.completedFuture(new TreeMap<>());
        for (PreflightResult.InProgress busy : others) {
            FleetMember member = clusters.get(busy.cluster());
            ReleaseSpec localSpec = process.imageSources().in(member.spec(), spec);
            Instant now = process.scheduler().now();
            all = all.thenCombine(
                    new ConflictingRelease(member.cluster(), localSpec, busy.stable(), now).describeConflict(),
                    (map, description) -> {
                        map.put(busy.cluster(), description);
                        return map;
                    });
        }
        return all;
    }

    /**
     * Returns the description of the conflicting release. The future never fails, because details that cannot be read
     * are omitted.
     */
    public CompletableFuture<Message> describeConflict() {
        if (!Workloads.label(stable, ReleaseLabels.LEADER).isEmpty()) {
            return CompletableFuture.completedFuture(Message.inCluster(cluster.name(), ledBy(stable)));
        }
        if (!Workloads.label(stable, ReleaseLabels.GROUP).isEmpty()) {
            return CompletableFuture.completedFuture(Message.inCluster(
                    cluster.name(),
                    inGroup(requested.namespace(), requested.app(), Workloads.label(stable, ReleaseLabels.GROUP))));
        }
        String release = Workloads.label(stable, ReleaseLabels.RELEASE);
        CompletableFuture<String> origin = ReleaseOrigin.find(cluster, requested.namespace(), requested.app(), release)
                .thenApply(found -> found.map(each -> ", " + each.describe()).orElse(""))
                .exceptionally(failure -> "");
        CompletableFuture<Optional<String>> ownerDescription = KubeCalls.find(
                        cluster, Kind.LEASE, requested.namespace(), ReleaseLabels.objectName(requested.app()))
                .thenApply(lease -> Optional.of(owner(lease)))
                .exceptionally(failure -> Optional.empty());
        return origin.thenCombine(ownerDescription, (originText, owner) -> {
            boolean ownerless = owner.filter(String::isEmpty).isPresent();
            return Message.inCluster(
                    cluster.name(),
                    "release " + release + " of " + requested.app() + " is in progress" + originText
                            + (ownerless
                                    ? ", but no process is running it"
                                    : owner.map(each -> ", owned by " + each).orElse(""))
                            + ". " + advice(ownerless));
        });
    }

    /** Describes a Deployment that is locked by the release of another app. */
    public static String ledBy(HasMetadata follower) {
        String leader = Workloads.label(follower, ReleaseLabels.LEADER);
        return Workloads.named(follower) + " is part of release " + Workloads.label(follower, ReleaseLabels.RELEASE)
                + " of " + leader + ", which is in progress. Wait for that release to finish, or roll back the app "
                + leader;
    }

    /** Returns the process that is renewing the Lease, or an empty string if there is none. */
    private String owner(Optional<Lease> lease) {
        return lease.map(Lease::getSpec)
                .filter(spec -> spec.getRenewTime() == null
                        || spec.getRenewTime()
                                .toInstant()
                                .plus(STALE_LEASE_AGE)
                                .isAfter(now.truncatedTo(ChronoUnit.SECONDS)))
                .map(spec -> Objects.toString(spec.getHolderIdentity(), ""))
                .orElse("");
    }

    private String advice(boolean ownerless) {
        String rollbackAdvice = "roll it back (with 'grey rollback --app " + requested.namespace() + "/"
                + requested.app() + "', or from the page of its Jenkins run)";
        return RequestedTemplate.isOrigin(requested.change(), stable)
                ? "You requested the version that was running before that release started. Either " + rollbackAdvice
                        + ", or " + SUPERSEDE
                : (ownerless ? "Run that release again to resume it, " : "Wait for that release to finish, ")
                        + rollbackAdvice + ", or " + SUPERSEDE;
    }

    /** Explains that a member of a release group cannot be released, resumed or superseded on its own. */
    public static String inGroup(String namespace, String app, String release) {
        return app + " is a member of the release group " + release
                + ", which is in progress. Wait for the group to finish,"
                + " run it again with the same members and parameters, or roll it back (with 'grey rollback --app "
                + namespace + "/" + app + "', or from the page of its Jenkins run)";
    }
}
