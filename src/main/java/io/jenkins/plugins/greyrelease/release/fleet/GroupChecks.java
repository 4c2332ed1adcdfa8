package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.TrafficShift;
import io.jenkins.plugins.greyrelease.release.decide.FleetActions.Action;
import io.jenkins.plugins.greyrelease.release.decide.GroupActions;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Runs the block of a release group once for each batch, and gives the verdict to the members.
 *
 * <p>Confined to the group's executor.
 */
final class GroupChecks {

    private final GroupRelease.Identity group;
    private final ReleaseHooks hooks;
    private final Executor serial;
    private final Map<String, GroupMemberRelease> members;
    private final Runnable onVerdict;
    private Optional<Running> running = Optional.empty();

    /** The user who has skipped the running check or, if none runs, the next one. */
    private Optional<String> skippedBy = Optional.empty();

    private boolean closed;

    /** @param waves the check of each member, as it was when the block started */
    private record Running(
            GroupActions.Check check, Map<String, Action.Check> waves, CompletableFuture<Verdict> verdict) {}

    GroupChecks(
            GroupRelease.Identity group,
            ReleaseHooks hooks,
            Executor serial,
            Map<String, GroupMemberRelease> members,
            Runnable onVerdict) {
        this.group = group;
        this.hooks = hooks;
        this.serial = serial;
        this.members = members;
        this.onVerdict = onVerdict;
    }

    /** Starts a check, unless one is running. A block that throws an exception counts as failed. */
    void start(GroupActions.Check check) {
        if (running.isPresent()) {
            return;
        }
        Map<String, Action.Check> waves = new LinkedHashMap<>();
        check.waves().forEach((app, wave) -> waves.put(app, members.get(app).check(check.cluster(), wave)));
        CompletableFuture<Verdict> verdict =
                skippedBy.isPresent() ? CompletableFuture.completedFuture(skipped()) : run(check);
        Running started = new Running(check, waves, verdict);
        running = Optional.of(started);
        if (!verdict.isDone()) {
            check.waves().forEach((app, wave) -> members.get(app).publisher().checkStarted(wave));
        }
        verdict.whenComplete(
                (given, failure) -> serial.execute(() -> end(started, failure == null ? given : failed(failure))));
    }

    private CompletableFuture<Verdict> run(GroupActions.Check check) {
        try {
            return hooks.check(report(check));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private BatchReport report(GroupActions.Check check) {
        Map<String, BatchReport> reports = new LinkedHashMap<>();
        check.waves().forEach((app, wave) -> reports.put(app, members.get(app).report(wave)));
        return new BatchReport(
                group.release(),
                check.batch(),
                check.batches(),
                reports.values().stream()
                        .flatMap(each -> each.places().stream())
                        .toList(),
                reports.values().stream().map(BatchReport::image).collect(Collectors.joining(" ")),
                group.planHash(),
                Optional.of(new BatchReport.Stage(
                        check.stage(),
                        group.layout().stages().size(),
                        reports.values().stream().map(BatchReport::image).toList())));
    }

    private Verdict failed(Throwable failure) {
        return skippedBy.isPresent()
                ? skipped()
                : new Verdict.Rejected(KubeCalls.cause("", "check", failure).getMessage());
    }

    private Verdict skipped() {
        return new Verdict.Unchecked(skippedBy.orElseThrow() + " skipped to the next batch");
    }

    private void end(Running check, Verdict verdict) {
        running = Optional.empty();
        skippedBy = Optional.empty();
        if (!closed) {
            check.waves().forEach((app, wave) -> {
                if (check.check().due().contains(app)) {
                    members.get(app).tracker().onVerdict(wave, verdict);
                }
            });
            onVerdict.run();
        }
    }

    /** Skips the running check or, if none runs, the next one. */
    void skip(String by) {
        skippedBy = Optional.of(by);
        cancel();
    }

    /** Cancels the running check, whose verdict is no longer needed. */
    void cancel() {
        running.ifPresent(each -> each.verdict().cancel(false));
    }

    /** Ignores the verdict of the running check. The block keeps running, because the next process can continue it. */
    void close() {
        closed = true;
    }

    /** Shifts the traffic of the lane's entry, or of the first member if there is no lane. */
    void shift(TrafficShift shift, CompletableFuture<String> answer) {
        Optional<Running> current = running.filter(each -> each.check().batch() == shift.batch());
        if (current.isEmpty()) {
            answer.completeExceptionally(
                    new ReleaseCommands.Refused("the release is not currently running the check of any batch"));
            return;
        }
        Map.Entry<String, Action.Check> first =
                current.get().waves().entrySet().iterator().next();
        members.get(first.getKey())
                .shifts()
                .request(shift.in(first.getValue().wave().batch()), Optional.of(first.getValue()), answer);
    }
}
