package io.jenkins.plugins.greyrelease.step.gate;

import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.MemberEnvironment;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs a gate for all members of a release group's stage at once. The first member that fails ends the step. Members
 * whose result needs a user's decision share one approval, which is requested when all others have passed.
 */
final class MemberGates extends AbstractTask {

    private final Map<String, RunningTask> gates = new LinkedHashMap<>();
    private final Map<String, StepOutcome> passed = new HashMap<>();
    private final Map<String, String> questions = new TreeMap<>();
    private final CompletableFuture<StepOutcome> answer = new CompletableFuture<>();
    private boolean hasAsked;

    private MemberGates(
            StepEnvironment host, List<EnclosingBatch> members, Function<StepEnvironment, RunningTask> gate) {
        super(host);
        members.forEach(member -> gates.put(member.app(), gate.apply(environment(member))));
    }

    /** Returns the gate for the enclosing release, which can be that of one app or of a group. */
    static RunningTask of(StepEnvironment host, Function<StepEnvironment, RunningTask> gate) {
        List<EnclosingBatch> members = host.batch().map(EnclosingBatch::members).orElse(List.of());
        return members.isEmpty() ? gate.apply(host) : new MemberGates(host, members, gate);
    }

    private StepEnvironment environment(EnclosingBatch member) {
        return new MemberEnvironment(host, member.app()) {
            @Override
            public Optional<EnclosingBatch> batch() {
                return Optional.of(member);
            }

            @Override
            public CompletableFuture<StepOutcome> ask(String message) {
                return onQuestion(member.app(), message);
            }
        };
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        gates.forEach((app, gate) -> {
            if (!outcome.isDone()) {
                Futures.attempt(gate::start)
                        .whenComplete((end, failure) -> onEnd(
                                app,
                                failure == null
                                        ? end
                                        : new StepOutcome(Status.of(failure), Causes.describe(failure), Map.of())));
            }
        });
        return outcome;
    }

    private synchronized CompletableFuture<StepOutcome> onQuestion(String app, String message) {
        questions.put(app, message);
        askIfComplete();
        return answer.copy();
    }

    private void askIfComplete() {
        if (!hasAsked && !questions.isEmpty() && questions.size() + passed.size() == gates.size()) {
            hasAsked = true;
            CompletableFuture<StepOutcome> approval = host.ask(questions.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue())
                    .collect(Collectors.joining(" ")));
            Futures.pass(approval, answer);
            outcome.whenComplete((end, failure) -> approval.cancel(false));
        }
    }

    private synchronized void onEnd(String app, StepOutcome end) {
        if (end.status() != Status.SUCCESS && end.status() != Status.UNSTABLE) {
            if (outcome.complete(
                    new StepOutcome(end.status(), app + ": " + end.message(), Map.of(app, end.result())))) {
                gates.values().forEach(gate -> gate.stop("the result of " + app));
            }
            return;
        }
        passed.put(app, end);
        askIfComplete();
        if (passed.size() == gates.size()) {
            Map<String, Object> results = new LinkedHashMap<>();
            gates.keySet().forEach(each -> results.put(each, passed.get(each).result()));
            String warnings = gates.keySet().stream()
                    .filter(each -> passed.get(each).status() == Status.UNSTABLE)
                    .map(each -> each + ": " + passed.get(each).message())
                    .collect(Collectors.joining("; "));
            outcome.complete(new StepOutcome(warnings.isEmpty() ? Status.SUCCESS : Status.UNSTABLE, warnings, results));
        }
    }

    @Override
    public void stop(String by) {
        finish(Status.ABORTED, "stopped by " + by);
        gates.values().forEach(gate -> gate.stop(by));
    }

    @Override
    public String status() {
        return gates.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue().status())
                .collect(Collectors.joining("; "));
    }
}
