package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanRequest;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.FleetState.Intent;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress.Stage;
import io.jenkins.plugins.greyrelease.release.decide.WaveGroup;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.UnappliedObjects;
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs preflight in all clusters and decides whether to start a new release, resume one in progress, or do neither.
 * Changes nothing.
 */
public final class ReleaseStart {
    private static final int MAX_RETRIES = 2;

    private final ProcessContext process;
    private final ReleaseSpec spec;
    private final String newId;
    private final ImageSources imageSources;
    private final boolean hasStarted;
    private final String noOpReason;
    private final Optional<GroupMember> inGroup;

    /**
     * @param hasStarted whether the release is known to have started, regardless of what the reachable clusters show
     */
    public ReleaseStart(ProcessContext process, ReleaseSpec spec, String newId, boolean hasStarted) {
        this(process, spec, newId, hasStarted, "", Optional.empty());
    }

    /** Prepares one member of a release group. */
    public ReleaseStart(ProcessContext process, ReleaseSpec spec, GroupMember member, boolean hasStarted) {
        this(process, spec, member.release(), hasStarted, "", Optional.of(member));
    }

    private ReleaseStart(
            ProcessContext process,
            ReleaseSpec spec,
            String newId,
            boolean hasStarted,
            String noOpReason,
            Optional<GroupMember> inGroup) {
        this.inGroup = inGroup;
        this.hasStarted = hasStarted;
        this.noOpReason = noOpReason;
        this.process = process;
        this.spec = spec;
        this.newId = newId;
        this.imageSources = process.imageSources();
    }

    /** The outcome of preflight for the whole release. */
    public sealed interface Result {
        /**
         * The release is rejected. The list contains every reason.
         *
         * @param namespaces the Namespace to create in each cluster before preflight is repeated; empty if any cluster
         *     has another problem
         */
        record Refused(List<Message> problems, Map<String, HasMetadata> namespaces) implements Result {
            public Refused(List<Message> problems) {
                this(problems, Map.of());
            }
        }

        /** Another release of the app is in progress. */
        record Busy(String release, List<Message> problems) implements Result {}

        /**
         * These clusters are still locked by a release that excluded them and has since ended. That release must first
         * be rolled back in these clusters.
         */
        record Missed(String release, List<String> clusters) implements Result {}

        /**
         * Some clusters are unreachable or return errors, so the release can neither start nor resume now.
         *
         * @param clusters the affected clusters
         * @param inProgress whether the release is in progress in the other clusters, or is known to have started
         */
        record Unanswered(List<Message> problems, List<String> clusters, boolean inProgress) implements Result {}

        /** There is no release in progress to roll back. */
        record Gone() implements Result {}

        /**
         * The release can start or resume.
         *
         * @param plan value of {@code ReleaseLabels.PLAN}
         * @param back the reason why this run must roll back as soon as it starts; empty for a forward release
         * @param excluded the excluded clusters
         * @param nothingToDoReason explains why no cluster needs a change. It is empty if a cluster does need a change,
         *     or if the clusters simply run the version already
         */
        record Open(
                String release,
                boolean attached,
                String plan,
                FleetState state,
                Map<String, RolloutContext> contexts,
                Message back,
                List<ExcludedCluster> excluded,
                String nothingToDoReason)
                implements Result {
            public Open with(FleetState newState) {
                return new Open(release, attached, plan, newState, contexts, back, excluded, nothingToDoReason);
            }

            /**
             * Returns a copy that reports a previously known reason for the rollback. Has no effect if the release is
             * not rolling back.
             */
            public Open withRollbackReason(Message known) {
                return known.text().isEmpty() || back.text().isEmpty()
                        ? this
                        : new Open(release, attached, plan, state, contexts, known, excluded, nothingToDoReason);
            }
        }
    }

    /**
     * Runs preflight in all clusters. The future never fails with a
     * {@link io.jenkins.plugins.greyrelease.kube.KubeException}.
     */
    public CompletableFuture<Result> open() {
        List<Message> problems = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        Map<String, FleetMember> clusters = new LinkedHashMap<>();
        for (String name : spec.inRemainingClusters().clusters()) {
            Optional<FleetMember> member = process.fleet().member(name);
            if (member.isEmpty()) {
                absent.add(name);
            } else if (!spec.namespaces().stream().allMatch(member.get()::allows)) {
                spec.namespaces().stream()
                        .filter(namespace -> !member.get().allows(namespace))
                        .forEach(namespace -> problems.add(
                                Message.inCluster(name, "releases are not allowed in namespace " + namespace)));
            } else if (clusters.put(name, member.get()) != null) {
                problems.add(Message.plain("cluster " + name + " is listed more than once"));
            }
        }
        if (clusters.isEmpty() && problems.isEmpty()) {
            problems.add(Message.plain(
                    absent.isEmpty()
                            ? "all clusters of the release are excluded"
                            : PreflightResults.unknown(absent, process.fleet())));
        }
        if (!problems.isEmpty()) {
            return CompletableFuture.completedFuture(new Result.Refused(problems));
        }
        return spec.change() instanceof Change.Earlier back && back.version().isEmpty()
                ? new RollbackTargetSearch(process.strategy(spec), clusters.values(), spec, back)
                        .find()
                        .thenCompose(found -> preflight(clusters, absent, found))
                : preflight(clusters, absent);
    }

    private CompletableFuture<Result> preflight(
            Map<String, FleetMember> clusters, List<String> absent, RollbackTargetSearch.Found found) {
        if (found instanceof RollbackTargetSearch.Found.End end) {
            return CompletableFuture.completedFuture(end.result());
        }
        return found instanceof RollbackTargetSearch.Found.Spec known
                ? new ReleaseStart(process, known.spec(), newId, hasStarted, known.noOpReason(), inGroup)
                        .preflight(clusters, absent)
                : preflight(clusters, absent);
    }

    private CompletableFuture<Result> preflight(Map<String, FleetMember> clusters, List<String> absent) {
        CompletableFuture<List<PreflightResult>> preflights = Futures.all(
                        clusters.values().stream().map(this::check).toList())
                .thenCompose(results -> retryServerErrors(clusters, results, MAX_RETRIES));
        return preflights.thenCompose(preflightResults -> exclusions(clusters, preflightResults)
                .thenApply(notes -> new PreflightResults(
                        spec,
                        preflightResults,
                        absent,
                        notes,
                        process.scheduler().now(),
                        inGroup))
                .thenCompose(judged -> ConflictingRelease.describe(clusters, spec, judged.others(), process)
                        .thenCompose(others -> decide(clusters, judged, others)))
                .exceptionally(failure -> onReadFailure(failure, preflightResults)));
    }

    private CompletableFuture<PreflightResult> check(FleetMember cluster) {
        return new Preflight(cluster, spec, newId, imageSources, process).check();
    }

    /**
     * If preflight has failed in any cluster, repeats preflight in the clusters that returned a server error. A failed
     * preflight ends the run immediately, unless the release is already in progress. The retry is needed because those
     * clusters could be the only ones whose labels show that the release is in progress.
     */
    private CompletableFuture<List<PreflightResult>> retryServerErrors(
            Map<String, FleetMember> clusters, List<PreflightResult> results, int tries) {
        if (tries == 0
                || results.stream().noneMatch(PreflightResult.Refused.class::isInstance)
                || results.stream().noneMatch(ReleaseStart::isServerError)) {
            return CompletableFuture.completedFuture(results);
        }
        return Futures.all(results.stream()
                        .map(result -> isServerError(result)
                                ? check(clusters.get(result.cluster()))
                                : CompletableFuture.completedFuture(result))
                        .toList())
                .thenCompose(newer -> retryServerErrors(clusters, newer, tries - 1));
    }

    private static boolean isServerError(PreflightResult result) {
        return result instanceof PreflightResult.NoResponse none
                && none.cause().reason() == KubeException.Reason.SERVER_ERROR;
    }

    private Result onReadFailure(Throwable failure, List<PreflightResult> results) {
        KubeException cause = KubeCalls.cause("", "read the state of " + spec.app(), failure);
        return new Result.Unanswered(
                List.of(cause.message()),
                List.of(),
                hasStarted || results.stream().anyMatch(PreflightResult.InProgress.class::isInstance));
    }

    /** Reads the excluded clusters from the records of the reachable clusters, but only if a release is in progress. */
    private CompletableFuture<List<ExcludedCluster>> exclusions(
            Map<String, FleetMember> clusters, List<PreflightResult> results) {
        if (results.stream().noneMatch(PreflightResult.InProgress.class::isInstance)) {
            return CompletableFuture.completedFuture(List.of());
        }
        return Futures.all(results.stream()
                        .filter(result -> !(result instanceof PreflightResult.NoResponse))
                        .map(preflightResult -> ExcludedCluster.in(
                                clusters.get(preflightResult.cluster()).cluster(), spec.namespace(), spec.app()))
                        .toList())
                .thenApply(
                        notes -> notes.stream().flatMap(List::stream).distinct().toList());
    }

    private CompletableFuture<Result> decide(
            Map<String, FleetMember> clusters, PreflightResults results, Map<String, Message> others) {
        return results.obstacle(busy -> others.get(busy.cluster()), process.fleet(), hasStarted)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> NoOpPatchCheck.refused(spec, clusters.values(), results.participating())
                        .thenCompose(refused -> refused.map(CompletableFuture::completedFuture)
                                .orElseGet(() -> open(clusters, results))));
    }

    private CompletableFuture<Result> open(Map<String, FleetMember> clusters, PreflightResults results) {
        return Futures.all(results.participating().stream()
                        .map(result -> contextFor(clusters.get(result.cluster()), result, results.release())
                                .thenCompose(this::withUnappliedObjects))
                        .toList())
                .thenApply(contexts -> opened(contexts, results));
    }

    private CompletableFuture<RolloutContext> withUnappliedObjects(RolloutContext context) {
        return spec.change().in(context.name()).code().orElse(null) instanceof Change.Manifest manifest
                        && context.refusal().isEmpty()
                ? UnappliedObjects.describe(context.cluster(), spec.namespace(), manifest.others())
                        .thenApply(context::withUnappliedObjects)
                : CompletableFuture.completedFuture(context);
    }

    private CompletableFuture<RolloutContext> contextFor(
            FleetMember member, PreflightResult result, Optional<String> attached) {
        WorkloadStrategy strategy = process.strategy(spec);
        ReleaseSpec localSpec = imageSources.in(member.spec(), spec);
        if (result instanceof PreflightResult.InProgress busy) {
            return strategy.inProgress(member, localSpec, busy.stable())
                    .thenCompose(context -> withJournal(context, busy.stable()));
        }
        // Another client may have modified an object since this release finished in the cluster. The cluster must still
        // count as finished, so that a rollback includes it.
        Optional<? extends HasMetadata> finished = stable(result)
                .filter(each ->
                        attached.filter(id -> AppliedBy.hasFinished(id, each)).isPresent());
        if (finished.isPresent()) {
            return strategy.ended(member, localSpec, finished.get(), true);
        }
        if (result instanceof PreflightResult.Done done) {
            return attached.isEmpty()
                    ? strategy.ended(member, localSpec, done.stable(), false)
                    : ReleaseRecord.mentions(member.cluster(), spec, attached.get())
                            .thenCompose(ours -> strategy.ended(member, localSpec, done.stable(), ours));
        }
        if (result instanceof PreflightResult.NoResponse none) {
            return CompletableFuture.completedFuture(
                    RolloutContext.unreachable(member, spec, none.cause().getMessage()));
        }
        RolloutContext context = result instanceof PreflightResult.Refused rejection
                ? RolloutContext.refused(strategy, member, spec, rejection)
                : RolloutContext.ready(member, spec, (PreflightResult.Ready) result);
        return CompletableFuture.completedFuture(context);
    }

    private static Optional<? extends HasMetadata> stable(PreflightResult result) {
        if (result instanceof PreflightResult.Ready ready) {
            return Optional.of(ready.stable());
        }
        if (result instanceof PreflightResult.Done done) {
            return Optional.of(done.stable());
        }
        return result instanceof PreflightResult.Refused refused ? refused.stable() : Optional.empty();
    }

    /** Adds the stored journal, so that approvers see all changes of a resumed release. */
    private CompletableFuture<RolloutContext> withJournal(RolloutContext context, HasMetadata stable) {
        if (Workloads.label(stable, ReleaseLabels.OBJECTS).isEmpty()
                || context.journal().isPresent()) {
            return CompletableFuture.completedFuture(context);
        }
        String name = Journal.secretName(spec.app(), Workloads.label(stable, ReleaseLabels.RELEASE));
        // Ignore a failure here. The release reads the journal again, and then reports the error.
        return Journal.find(context.cluster(), spec.namespace(), name)
                .handle((journal, failure) -> failure == null ? context.withJournal(journal) : context);
    }

    private Result opened(List<RolloutContext> found, PreflightResults results) {
        Map<String, RolloutContext> contexts = new LinkedHashMap<>();
        Map<String, Integer> desired = new LinkedHashMap<>();
        Map<String, RolloutProgress> progress = new LinkedHashMap<>();
        Map<String, Integer> startedBatches = new LinkedHashMap<>();
        for (RolloutContext context : found) {
            contexts.put(context.name(), context);
            desired.put(context.name(), context.progress().desired());
            progress.put(context.name(), context.progress());
            if (context.progress().stage() == Stage.FORWARD && context.batch() > 0) {
                startedBatches.put(context.name(), context.batch());
            }
        }
        Optional<String> attached = results.release();
        PlanRequest request = results.request();
        Plan plan;
        try {
            Set<String> whole = WholeClusters.of(spec, found);
            plan = attached.isPresent()
                    ? Plan.inProgress(request, desired, startedBatches, whole)
                    : Plan.of(request, desired, whole);
        } catch (BadArgumentsException e) {
            return new Result.Refused(List.of(Message.plain(e.getMessage())));
        }
        Optional<Message> back = results.rollbackReason();
        FleetState state = new FleetState(
                plan,
                spec,
                back.isPresent() ? Intent.BACK : Intent.FORWARD,
                back.isPresent() ? Optional.empty() : pause(found),
                progress,
                WaveGroup.of(plan).stream()
                        .map(each -> group(each, plan, contexts))
                        .toList(),
                Set.of(),
                found.stream().collect(Collectors.toMap(RolloutContext::name, RolloutContext::check)));
        String release = attached.orElse(newId);
        return new Result.Open(
                release,
                attached.isPresent(),
                results.plan(),
                state,
                contexts,
                back.orElse(Message.NONE),
                // Bind the exclusion to this release, so that it does not apply to a later release in that cluster.
                results.excluded().stream()
                        .map(each -> attached.isPresent() ? each.of(release) : each)
                        .toList(),
                noOpReason);
    }

    /**
     * Returns the stored pause if it is still in effect. A pause stays in effect if it was caused by a user or by a
     * failure. A pause that resulted from aborting the run ends when the release is rerun.
     */
    private static Optional<PauseReason> pause(List<RolloutContext> found) {
        return found.stream()
                .flatMap(context -> context.pause().stream())
                .filter(pause -> pause.cause() != PauseReason.Cause.ABORT)
                .findFirst();
    }

    private static WaveGroup group(WaveGroup group, Plan plan, Map<String, RolloutContext> contexts) {
        boolean left = group.clusters().stream()
                .anyMatch(c -> contexts.get(c).progress().stage() == Stage.BACK
                        && !contexts.get(c).rollsBackAll());
        List<Wave> waves = group.waves(plan);
        List<RolloutContext> withPods = group.clusters().stream()
                .map(contexts::get)
                .filter(context -> context.progress().desired() > 0)
                .toList();
        return new WaveGroup(group.clusters(), PassedWaves.of(waves, withPods), left);
    }
}
