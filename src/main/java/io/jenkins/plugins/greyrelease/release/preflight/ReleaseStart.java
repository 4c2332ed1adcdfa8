package io.jenkins.plugins.greyrelease.release.preflight;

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
import io.jenkins.plugins.greyrelease.release.state.ExcludedCluster;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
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
    private static final int MORE_TRIES = 2;

    private final ProcessContext engine;
    private final ReleaseSpec spec;
    private final String newId;
    private final ImageSources supply;
    private final boolean hasBegun;
    private final String nothing;

    /** @param hasBegun whether the release is known to have started, regardless of what the reachable clusters show */
    public ReleaseStart(ProcessContext engine, ReleaseSpec spec, String newId, boolean hasBegun) {
        this(engine, spec, newId, hasBegun, "");
    }

    private ReleaseStart(ProcessContext engine, ReleaseSpec spec, String newId, boolean hasBegun, String nothing) {
        this.hasBegun = hasBegun;
        this.nothing = nothing;
        this.engine = engine;
        this.spec = spec;
        this.newId = newId;
        this.supply = engine.supply();
    }

    /** The outcome of preflight for the whole release. */
    public sealed interface Result {
        /** The release may not begin, with every reason. */
        record Refused(List<Message> problems) implements Result {}

        /** Another release of the app is under way. */
        record Busy(String release, List<Message> problems) implements Result {}

        /** These clusters still hold a release that ended without them. It is rolled back there first. */
        record Missed(String release, List<String> clusters) implements Result {}

        /**
         * Some clusters are unreachable or return errors, so the release can neither start nor resume now.
         *
         * @param clusters the affected clusters
         * @param underWay whether the release is in progress in the other clusters, or is known to have started
         */
        record Unanswered(List<Message> problems, List<String> clusters, boolean underWay) implements Result {}

        /** There is no release in progress to roll back. */
        record Gone() implements Result {}

        /**
         * The release may start or resume.
         *
         * @param plan value of {@code ReleaseLabels.PLAN}
         * @param back why the release rolls back from the start; empty if it does not
         * @param leftOut the excluded clusters
         * @param nothing why no cluster has anything to do; empty unless the reason is more specific than "the version
         *     already runs"
         */
        record Open(
                String release,
                boolean attached,
                String plan,
                FleetState state,
                Map<String, RolloutContext> places,
                Message back,
                List<ExcludedCluster> leftOut,
                String nothing)
                implements Result {
            public Open with(FleetState newState) {
                return new Open(release, attached, plan, newState, places, back, leftOut, nothing);
            }

            /**
             * Returns a copy with an earlier reason for the rollback. Has no effect if the release is not rolling back.
             */
            public Open because(Message known) {
                return known.text().isEmpty() || back.text().isEmpty()
                        ? this
                        : new Open(release, attached, plan, state, places, known, leftOut, nothing);
            }
        }
    }

    /** Never fails with a {@link io.jenkins.plugins.greyrelease.kube.KubeException}. */
    public CompletableFuture<Result> open() {
        List<Message> problems = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        Map<String, FleetMember> clusters = new LinkedHashMap<>();
        for (String name : spec.inThoseLeft().clusters()) {
            Optional<FleetMember> member = engine.fleet().member(name);
            if (member.isEmpty()) {
                absent.add(name);
            } else if (!member.get().allows(spec.namespace())) {
                problems.add(Message.inCluster(name, "releases are not allowed in namespace " + spec.namespace()));
            } else if (clusters.put(name, member.get()) != null) {
                problems.add(Message.plain("cluster " + name + " is named twice"));
            }
        }
        if (clusters.isEmpty() && problems.isEmpty()) {
            problems.add(Message.plain(
                    absent.isEmpty() ? "no cluster is left" : PreflightAnswers.unknown(absent, engine.fleet())));
        }
        if (!problems.isEmpty()) {
            return CompletableFuture.completedFuture(new Result.Refused(problems));
        }
        return spec.change() instanceof Change.Earlier back && back.version().isEmpty()
                ? new RollbackTargetSearch(engine.strategy(), clusters.values(), spec, back)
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
                ? new ReleaseStart(engine, known.spec(), newId, hasBegun, known.nothing()).preflight(clusters, absent)
                : preflight(clusters, absent);
    }

    private CompletableFuture<Result> preflight(Map<String, FleetMember> clusters, List<String> absent) {
        CompletableFuture<List<PreflightResult>> asked = Futures.all(
                        clusters.values().stream().map(this::check).toList())
                .thenCompose(answers -> beforeRefusal(clusters, answers, MORE_TRIES));
        return asked.thenCompose(answers -> notes(clusters, answers)
                .thenApply(notes -> new PreflightAnswers(
                        spec, answers, absent, notes, engine.scheduler().now()))
                .thenCompose(judged -> OtherRelease.words(clusters, spec, judged.others(), engine)
                        .thenCompose(others -> judge(clusters, judged, others)))
                .exceptionally(failure -> unread(failure, answers)));
    }

    private CompletableFuture<PreflightResult> check(FleetMember cluster) {
        return engine.strategy().preflight(cluster, spec, newId, supply, engine.traffic());
    }

    /**
     * If one cluster rejects the release, retries the clusters that returned a server error. A rejection ends the run
     * immediately but does not apply to a release in progress, and the labels of those clusters may show one.
     */
    private CompletableFuture<List<PreflightResult>> beforeRefusal(
            Map<String, FleetMember> clusters, List<PreflightResult> answers, int tries) {
        if (tries == 0
                || answers.stream().noneMatch(PreflightResult.Refused.class::isInstance)
                || answers.stream().noneMatch(ReleaseStart::isServersError)) {
            return CompletableFuture.completedFuture(answers);
        }
        return Futures.all(answers.stream()
                        .map(answer -> isServersError(answer)
                                ? check(clusters.get(answer.cluster()))
                                : CompletableFuture.completedFuture(answer))
                        .toList())
                .thenCompose(newer -> beforeRefusal(clusters, newer, tries - 1));
    }

    private static boolean isServersError(PreflightResult answer) {
        return answer instanceof PreflightResult.NoAnswer none
                && none.cause().reason() == KubeException.Reason.SERVER_ERROR;
    }

    private Result unread(Throwable failure, List<PreflightResult> answers) {
        KubeException cause = KubeCalls.cause("", "read the state of " + spec.app(), failure);
        return new Result.Unanswered(
                List.of(cause.message()),
                List.of(),
                hasBegun || answers.stream().anyMatch(PreflightResult.InProgress.class::isInstance));
    }

    /** Reads the excluded clusters from the records of the reachable clusters, but only if a release is in progress. */
    private CompletableFuture<List<ExcludedCluster>> notes(
            Map<String, FleetMember> clusters, List<PreflightResult> answers) {
        if (answers.stream().noneMatch(PreflightResult.InProgress.class::isInstance)) {
            return CompletableFuture.completedFuture(List.of());
        }
        return Futures.all(answers.stream()
                        .filter(answer -> !(answer instanceof PreflightResult.NoAnswer))
                        .map(answer -> ExcludedCluster.in(
                                clusters.get(answer.cluster()).cluster(), spec.namespace(), spec.app()))
                        .toList())
                .thenApply(
                        notes -> notes.stream().flatMap(List::stream).distinct().toList());
    }

    private CompletableFuture<Result> judge(
            Map<String, FleetMember> clusters, PreflightAnswers answers, Map<String, Message> others) {
        return answers.obstacle(busy -> others.get(busy.cluster()), engine.fleet(), hasBegun)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> IdlePatch.refused(spec, clusters.values(), answers.takingPart())
                        .thenCompose(refused -> refused.map(CompletableFuture::completedFuture)
                                .orElseGet(() -> open(clusters, answers))));
    }

    private CompletableFuture<Result> open(Map<String, FleetMember> clusters, PreflightAnswers answers) {
        return Futures.all(answers.takingPart().stream()
                        .map(answer -> place(clusters.get(answer.cluster()), answer, answers.release()))
                        .toList())
                .thenApply(places -> opened(places, answers));
    }

    private CompletableFuture<RolloutContext> place(
            FleetMember member, PreflightResult answer, Optional<String> attached) {
        WorkloadStrategy strategy = engine.strategy();
        ReleaseSpec here = supply.in(member.spec(), spec);
        if (answer instanceof PreflightResult.InProgress busy) {
            return strategy.inProgress(member, here, busy.stable());
        }
        if (answer instanceof PreflightResult.Done done) {
            return attached.isEmpty()
                    ? strategy.ended(member, here, done.stable(), false)
                    : ReleaseRecord.mentions(member.cluster(), spec, attached.get())
                            .thenCompose(ours -> strategy.ended(member, here, done.stable(), ours));
        }
        if (answer instanceof PreflightResult.NoAnswer none) {
            return CompletableFuture.completedFuture(
                    RolloutContext.silent(member, spec, none.cause().getMessage()));
        }
        RolloutContext place = answer instanceof PreflightResult.Refused no
                ? RolloutContext.refused(strategy, member, spec, no)
                : RolloutContext.ready(member, spec, (PreflightResult.Ready) answer);
        return CompletableFuture.completedFuture(place);
    }

    private Result opened(List<RolloutContext> found, PreflightAnswers answers) {
        Map<String, RolloutContext> places = new LinkedHashMap<>();
        Map<String, Integer> desired = new LinkedHashMap<>();
        Map<String, RolloutProgress> standings = new LinkedHashMap<>();
        Map<String, Integer> begun = new LinkedHashMap<>();
        for (RolloutContext place : found) {
            places.put(place.name(), place);
            desired.put(place.name(), place.standing().desired());
            standings.put(place.name(), place.standing());
            if (place.standing().stage() == Stage.FORWARD && place.batch() > 0) {
                begun.put(place.name(), place.batch());
            }
        }
        Optional<String> attached = answers.release();
        PlanRequest request = answers.request();
        Plan plan;
        try {
            plan = attached.isPresent() ? Plan.underWay(request, desired, begun) : Plan.of(request, desired);
        } catch (BadArgumentsException e) {
            return new Result.Refused(List.of(Message.plain(e.getMessage())));
        }
        Optional<Message> back = answers.back();
        FleetState state = new FleetState(
                plan,
                spec,
                back.isPresent() ? Intent.BACK : Intent.FORWARD,
                back.isPresent() ? Optional.empty() : pause(found),
                standings,
                WaveGroup.of(plan).stream()
                        .map(each -> group(each, plan, places))
                        .toList(),
                Set.of(),
                found.stream().collect(Collectors.toMap(RolloutContext::name, RolloutContext::check)));
        String release = attached.orElse(newId);
        return new Result.Open(
                release,
                attached.isPresent(),
                answers.plan(),
                state,
                places,
                back.orElse(Message.NONE),
                // Bind the exclusion to this release, so that it does not apply to a later release in that cluster.
                answers.leftOut().stream()
                        .map(each -> attached.isPresent() ? each.of(release) : each)
                        .toList(),
                nothing);
    }

    /**
     * Returns the pause to keep, if a user or a failure caused it. A pause caused by stopping the run ends when the
     * release is rerun.
     */
    private static Optional<PauseReason> pause(List<RolloutContext> found) {
        return found.stream()
                .flatMap(place -> place.pause().stream())
                .filter(pause -> pause.cause() != PauseReason.Cause.ABORT)
                .findFirst();
    }

    private static WaveGroup group(WaveGroup group, Plan plan, Map<String, RolloutContext> places) {
        boolean left = group.clusters().stream()
                .anyMatch(c -> places.get(c).standing().stage() == Stage.BACK
                        && !places.get(c).backAll());
        List<Wave> waves = group.waves(plan);
        List<RolloutContext> withPods = group.clusters().stream()
                .map(places::get)
                .filter(place -> place.standing().desired() > 0)
                .toList();
        return new WaveGroup(group.clusters(), PassedWaves.of(waves, withPods), left);
    }
}
