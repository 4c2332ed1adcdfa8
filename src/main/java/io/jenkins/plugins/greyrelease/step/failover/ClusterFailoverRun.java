package io.jenkins.plugins.greyrelease.step.failover;

import io.jenkins.plugins.greyrelease.failover.Failover;
import io.jenkins.plugins.greyrelease.failover.FailoverHooks;
import io.jenkins.plugins.greyrelease.failover.FailoverPlan;
import io.jenkins.plugins.greyrelease.failover.FailoverResult;
import io.jenkins.plugins.greyrelease.failover.FailoverResult.Outcome;
import io.jenkins.plugins.greyrelease.failover.FailoverScope;
import io.jenkins.plugins.greyrelease.failover.HoldStarts;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.failover.WaitingRelease;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.step.CheckMessages;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs {@code clusterFailover}. After a restart, the step simply starts again, because labels on the apps record the
 * progress. For each app that it moves, the step also remembers whether its block has already switched the traffic.
 */
public final class ClusterFailoverRun implements RunningTask, FailoverHooks {
    private static final String SWITCHED = "switched";

    private final StepEnvironment host;
    private final SiteShutdownConfirmation siteOffQuestion;
    private final boolean back;
    private final Failover failover;
    private final WaitingReleaseRollback rollback;

    /** @param siteOffQuestion obtains confirmation that unreachable clusters are shut down */
    public ClusterFailoverRun(
            StepEnvironment host,
            ClusterFailoverArgs args,
            FailoverScope scope,
            SiteShutdownConfirmation siteOffQuestion,
            TaskRunner.Rules rules) {
        this.host = host;
        this.siteOffQuestion = siteOffQuestion;
        this.back = args.settings().back();
        this.failover = new Failover(scope, args.settings(), host.registries(), host.scheduler(), host.ids(), this);
        this.rollback = new WaitingReleaseRollback(
                new WaitingReleaseRollback.Caller(
                        host.by(),
                        host.fleet(),
                        ProcessProof.NONE,
                        (namespace, clusters) -> rules.problems(namespace, clusters, List.of())),
                host.scheduler(),
                host.ids(),
                fleet -> new ReleaseEngine(
                        () -> fleet,
                        host::registries,
                        host.scheduler(),
                        host.ids(),
                        host.extensions(),
                        "run/" + host.run().id()));
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        return failover.start().thenApply(result -> {
            host.leftBehind(result.plan().leftBehind());
            return new StepOutcome(
                    status(result.outcome()), result.reason(), map(result, back), result.outcome() == Outcome.OPEN);
        });
    }

    @Override
    public void stop(String by) {
        failover.stop(by);
    }

    @Override
    public String status() {
        return failover.status();
    }

    @Override
    public boolean switchesRequests() {
        return host.hasBlock();
    }

    @Override
    public CompletableFuture<String> switchRequests(List<FailoverPlan.Move> moves) {
        Set<String> switched =
                new TreeSet<>(host.kept(SWITCHED).orElse("").lines().toList());
        // Track each move separately. After a restart, the list of moves may be shorter, because some of them have
        // finished.
        List<String> moveKeys = moves.stream()
                .map(move -> move.app().describe() + " " + move.giver() + " " + move.receiver())
                .toList();
        if (switched.containsAll(moveKeys)) {
            host.log("skipping the block, because it already succeeded before the restart");
            return CompletableFuture.completedFuture("");
        }
        moves.forEach(move -> holdStarts().set(move.app(), Optional.empty()));
        switched.addAll(moveKeys);
        Map<String, String> environment = SwitchEnvironment.of(moves);
        CompletableFuture<Verdict> block =
                host.block(environment, "requests to " + environment.get(SwitchEnvironment.TO));
        block.thenAccept(verdict -> {
            if (verdict.good()) {
                host.keep(SWITCHED, String.join("\n", switched));
            }
        });
        CompletableFuture<Verdict> shared = block.thenApply(this::withheld);
        shared.whenComplete((answer, failure) -> {
            if (shared.isCancelled()) {
                block.cancel(false);
            }
        });
        return switched(shared);
    }

    /**
     * If the step's block failed, logs its error message and returns a verdict with a placeholder instead of that
     * message. The verdict is copied to the run's page and to the history in the clusters, where credentials would not
     * be masked.
     */
    private Verdict withheld(Verdict verdict) {
        if (verdict instanceof Verdict.Rejected rejected) {
            host.log("the block failed: " + rejected.reason());
            return new Verdict.Rejected(CheckMessages.WITHHELD);
        }
        return verdict;
    }

    @Override
    public HoldStarts holdStarts() {
        return new StoredHoldStarts(host);
    }

    /**
     * Converts the verdict of the block or command that switches traffic to a string. The string is empty on success.
     * Otherwise it explains why the old pods must be kept. Cancelling the returned future cancels {@code run}.
     */
    public static CompletableFuture<String> switched(CompletableFuture<Verdict> run) {
        CompletableFuture<String> answer = run.thenApply(verdict -> {
            if (verdict instanceof Verdict.Rejected rejected) {
                return rejected.reason();
            }
            return verdict instanceof Verdict.Aborted stopped ? stopped.reason() : "";
        });
        answer.whenComplete((result, failure) -> {
            if (answer.isCancelled()) {
                run.cancel(false);
            }
        });
        return answer;
    }

    @Override
    public void progress(List<MoveProgress> moves) {
        host.moves(moves);
    }

    @Override
    public CompletableFuture<String> rollBack(WaitingRelease release, List<String> off, Consumer<String> log) {
        return rollback.start(release, off, log);
    }

    @Override
    public String by() {
        return host.by();
    }

    @Override
    public void log(String line) {
        host.log(line);
    }

    @Override
    public CompletableFuture<String> areOff(List<String> unreachable, String question) {
        return siteOffQuestion.areOff(unreachable, question);
    }

    private static Status status(Outcome outcome) {
        return switch (outcome) {
            case DONE -> Status.SUCCESS;
            case REFUSED -> Status.REFUSED;
            case UNREACHABLE -> Status.OPEN;
            case FAILED -> Status.FAILURE;
            case ABORTED -> Status.ABORTED;
            // Let the pipeline continue although the failover is unfinished, because later steps such as a DNS change
            // are urgent.
            case OPEN -> Status.UNSTABLE;
        };
    }

    /** Returns the value of the step, which is also the JSON of {@code grey failover}. */
    public static Map<String, Object> map(FailoverResult result, boolean back) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("outcome", result.outcome().name().toLowerCase(Locale.ROOT));
        map.put("moved", result.moved());
        map.put("open", result.open());
        map.put(
                "planned",
                result.plan().moves().stream().map(move -> map(move, back)).toList());
        map.put(
                "refused",
                result.plan().refused().stream()
                        .map(FailoverPlan.Refusal::describe)
                        .toList());
        map.put("staying", result.plan().staying());
        map.put("reason", result.reason());
        return map;
    }

    /**
     * Converts a move to a map, which becomes part of the step's return value. The keys {@code from} and {@code to}
     * always match the step's parameters of the same names, even when apps move back in the opposite direction.
     */
    private static Map<String, Object> map(FailoverPlan.Move move, boolean back) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("app", move.app().describe());
        map.put("from", back ? move.receiver() : move.giver());
        map.put("to", back ? move.giver() : move.receiver());
        map.put("pods", move.pods());
        return map;
    }
}
