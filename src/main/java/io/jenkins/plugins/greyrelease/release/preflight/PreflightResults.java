package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart.Result;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.InProgress;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines the preflight results of all clusters, without making API calls.
 *
 * <p>A forward release waits until all of its clusters are reachable. In a rollback, the reachable clusters roll back
 * immediately.
 */
public final class PreflightResults {
    private final ReleaseSpec spec;
    private final Optional<String> resumed;
    private final List<PreflightResult> all;
    private final List<InProgress> inProgress;
    private final List<InProgress> missed;
    /**
     * Maps each plan label that was found in the clusters to the matching {@link PlanRequest}. A label that is not in
     * this map belongs to another release.
     */
    private final Map<String, PlanRequest> requestsByPlan = new TreeMap<>();

    private final Optional<Message> rollbackReason;
    private final List<ExcludedCluster> excluded;
    private final List<PreflightResult> participating;
    /** Clusters of the release that are no longer in the fleet and have not been excluded. */
    private final List<String> gone;

    /**
     * @param all the results of the queried clusters
     * @param absent clusters of the release that are not in the fleet
     * @param notes the excluded clusters according to the release records; read only if a release is in progress
     */
    PreflightResults(
            ReleaseSpec spec,
            List<PreflightResult> all,
            List<String> absent,
            List<ExcludedCluster> notes,
            Instant now,
            Optional<GroupMember> inGroup) {
        this.spec = spec;
        this.resumed = inGroup.flatMap(GroupMember::resumed);
        this.all = List.copyOf(all);
        List<ExcludedCluster> noted = Stream.concat(
                        spec.without().stream().map(cluster -> ExcludedCluster.asked(cluster, now)), notes.stream())
                .toList();
        List<InProgress> busy = all.stream()
                .flatMap(result -> result instanceof InProgress each ? Stream.of(each) : Stream.empty())
                .toList();
        this.missed = busy.stream()
                .filter(each -> noted.stream().anyMatch(note -> note.is(each.cluster(), release(each))))
                .toList();
        this.inProgress = busy.stream().filter(each -> !missed.contains(each)).toList();
        inProgress.stream().map(PreflightResults::plan).distinct().forEach(plan -> PlanBinding.matching(plan, spec)
                .ifPresent(request -> requestsByPlan.put(plan, request)));
        this.rollbackReason = findRollbackReason().or(() -> inGroup.flatMap(GroupMember::rollbackReason));
        this.excluded = excludedClusters(noted, absent, now);
        Set<String> out = excluded.stream().map(ExcludedCluster::cluster).collect(Collectors.toSet());
        this.participating =
                all.stream().filter(each -> !out.contains(each.cluster())).toList();
        this.gone = absent.stream().filter(each -> !out.contains(each)).toList();
    }

    private static String release(InProgress in) {
        return Workloads.label(in.stable(), ReleaseLabels.RELEASE);
    }

    /** Returns the ID of the release in progress, if any. */
    Optional<String> release() {
        return inProgress.stream().map(PreflightResults::release).findFirst().or(() -> resumed);
    }

    /** Returns the input for computing the plan, without the excluded clusters. */
    PlanRequest request() {
        PlanRequest requested = inProgress.stream()
                .flatMap(each -> Stream.ofNullable(requestsByPlan.get(plan(each))))
                .findFirst()
                .orElseGet(() -> PlanBinding.of(spec.inRemainingClusters()));
        List<String> left = participating.stream().map(PreflightResult::cluster).toList();
        return requested.clusters().equals(left) ? requested : requested.in(left);
    }

    /**
     * Returns the value of {@link ReleaseLabels#PLAN}. For a release in progress, the value stays the same even if a
     * cluster has since been excluded.
     */
    String plan() {
        return inProgress.stream()
                .map(PreflightResults::plan)
                .findFirst()
                .orElseGet(() -> PlanBinding.label(request().hash()));
    }

    private static String plan(InProgress in) {
        return Workloads.label(in.stable(), ReleaseLabels.PLAN);
    }

    /**
     * Returns the reason for a rollback if a cluster's labels show that this run must roll back as soon as it starts.
     * Otherwise, returns empty.
     */
    Optional<Message> rollbackReason() {
        return rollbackReason;
    }

    private Optional<Message> findRollbackReason() {
        Stream<Message> started = inProgress.stream()
                .filter(each -> Workloads.rollsBackEverywhere(each.stable()))
                .map(each -> Message.plain("the release was already rolling back when this run started"));
        return Stream.concat(
                        started, inProgress.stream().flatMap(each -> pendingRollback(each.stable(), spec).stream()))
                .findFirst();
    }

    /** If there is a rollback command that no process has executed yet, returns the reason for that rollback. */
    public static Optional<Message> pendingRollback(HasMetadata stable, ReleaseSpec spec) {
        return CommandLabel.read(Workloads.label(stable, ReleaseLabels.ASKED))
                .filter(commandLabel -> commandLabel.command() == Command.ROLL_BACK_NOW
                        || commandLabel.command() == Command.ABORT
                                && spec.failures().onAbort() == OnFailure.ROLLBACK)
                .map(pendingCommand -> CommandLabel.rollbackReason(pendingCommand.command(), pendingCommand.by()));
    }

    /** Returns the results of the participating clusters, in release order. */
    List<PreflightResult> participating() {
        return participating;
    }

    /** Returns the excluded clusters. In a rollback, these include clusters that are no longer in the fleet. */
    List<ExcludedCluster> excluded() {
        return excluded;
    }

    private List<ExcludedCluster> excludedClusters(List<ExcludedCluster> notes, List<String> absent, Instant now) {
        String release = release().orElse("");
        List<ExcludedCluster> out = new ArrayList<>();
        for (String cluster : spec.clusters()) {
            notes.stream()
                    .filter(note -> note.is(cluster, release))
                    .findFirst()
                    .or(() -> rollbackReason
                            .filter(reason -> absent.contains(cluster))
                            .map(explanation -> new ExcludedCluster(cluster, release, now, "no longer in the fleet")))
                    .ifPresent(out::add);
        }
        return out;
    }

    /** Returns the clusters that are locked by a different release, or by a release with a different plan. */
    List<InProgress> others() {
        return inProgress.stream().map(PreflightResults::release).distinct().count() > 1
                ? inProgress
                : inProgress.stream()
                        .filter(each -> !requestsByPlan.containsKey(plan(each)))
                        .toList();
    }

    /**
     * Returns why the release cannot start or resume now, or empty if it can.
     *
     * @param other describes each of {@link #others}
     * @param hasStarted whether the release is known to have started
     */
    Optional<Result> obstacle(Function<InProgress, Message> other, Fleet fleet, boolean hasStarted) {
        if (inProgress.isEmpty() && !missed.isEmpty()) {
            String release = release(missed.get(0));
            return Optional.of(new Result.Missed(
                    release,
                    missed.stream()
                            .filter(each -> release(each).equals(release))
                            .map(InProgress::cluster)
                            .toList()));
        }
        TreeSet<String> ids =
                new TreeSet<>(inProgress.stream().map(PreflightResults::release).toList());
        List<InProgress> others = others();
        if (!others.isEmpty()) {
            return Optional.of(
                    new Result.Busy(ids.first(), others.stream().map(other).toList()));
        }
        if (release().isPresent()) {
            return resumeObstacle(release().get());
        }
        return hasStarted && waitsForUnreachable() ? Optional.of(unanswered(true)) : startObstacle(fleet);
    }

    /**
     * Whether the release must wait for unreachable clusters. It must wait if it has already started but none of the
     * reachable clusters has its labels. A rollback to an earlier version waits only if all clusters are unreachable.
     */
    private boolean waitsForUnreachable() {
        boolean others = unreachable().size() < participating.size();
        return gone.isEmpty() && !unreachable().isEmpty() && !(others && spec.isRollback());
    }

    private Optional<Result> startObstacle(Fleet fleet) {
        List<Message> refused = new ArrayList<>();
        if (!gone.isEmpty()) {
            refused.add(Message.plain(unknown(gone, fleet)));
        }
        Map<String, HasMetadata> namespaces = new TreeMap<>();
        List<Message> missing = new ArrayList<>();
        for (PreflightResult result : all) {
            if (result instanceof PreflightResult.Refused rejection) {
                rejection.namespace().ifPresent(namespace -> namespaces.put(rejection.cluster(), namespace));
                List<Message> target = rejection.namespace().isPresent() ? missing : refused;
                rejection.problems().forEach(problem -> target.add(Message.inCluster(rejection.cluster(), problem)));
            }
        }
        if (refused.isEmpty() && !needsUserAction()) {
            if (!unreachable().isEmpty()) {
                return Optional.of(unanswered(false));
            }
            return missing.isEmpty() ? Optional.empty() : Optional.of(new Result.Refused(missing, namespaces));
        }
        unreachable().forEach(each -> refused.add(each.cause().message()));
        return Optional.of(new Result.Refused(refused));
    }

    /**
     * Whether a cluster has an untrusted certificate, which is an error that only a user can fix. Always false for a
     * rollback, because a rollback starts without such a cluster.
     */
    private boolean needsUserAction() {
        return !spec.isRollback()
                && unreachable().stream().anyMatch(each -> each.cause().reason() == Reason.UNTRUSTED);
    }

    /** The message for clusters that are not in the fleet. */
    static String unknown(List<String> clusters, Fleet fleet) {
        return (clusters.size() == 1 ? "cluster " : "clusters ") + String.join(", ", clusters)
                + (clusters.size() == 1 ? " is" : " are") + " not in the fleet. Available clusters: "
                + String.join(", ", fleet.names());
    }

    /**
     * Returns why a release in progress cannot resume, or empty if it can. If preflight fails in a cluster where the
     * release has not started yet, the release can still resume. Only that cluster has to wait.
     */
    private Optional<Result> resumeObstacle(String release) {
        if (rollbackReason.isPresent()) {
            return Optional.empty();
        }
        if (!gone.isEmpty()) {
            String clusters = String.join(",", gone);
            return Optional.of(new Result.Refused(List.of(Message.plain("release " + release + " of " + spec.app()
                    + " is in progress, but includes clusters that are no longer in the fleet: " + clusters
                    + ". To resume without them, run 'grey resume --without " + clusters
                    + "'. To roll back the other clusters, run 'grey rollback'"))));
        }
        return unreachable().isEmpty() ? Optional.empty() : Optional.of(unanswered(true));
    }

    private Result unanswered(boolean started) {
        return new Result.Unanswered(
                unreachable().stream().map(each -> each.cause().message()).toList(),
                unreachable().stream().map(PreflightResult.NoResponse::cluster).toList(),
                started);
    }

    private List<PreflightResult.NoResponse> unreachable() {
        return participating.stream()
                .flatMap(result -> result instanceof PreflightResult.NoResponse none ? Stream.of(none) : Stream.empty())
                .toList();
    }
}
