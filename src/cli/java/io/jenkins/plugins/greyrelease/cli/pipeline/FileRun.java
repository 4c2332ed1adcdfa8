package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.cli.live.LiveReport;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.PipelineTasks;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FileOptions;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.cli.option.ShutdownState;
import io.jenkins.plugins.greyrelease.pipeline.Pipeline;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOptions;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOutcome;
import io.jenkins.plugins.greyrelease.pipeline.plugin.GreySteps;
import io.jenkins.plugins.greyrelease.pipeline.spi.BuildResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import io.jenkins.plugins.greyrelease.pipeline.spi.UsageError;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.SerialScheduler;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a Jenkinsfile against real clusters, after validating as much as possible in advance. */
public final class FileRun {
    private static final long LET_GO_SECONDS = 10;
    private static final Set<String> OF_THE_MACHINE = Set.of("PATH", "HOME", "USER", "SHELL");

    private final CommandSpec spec;
    private final FileOptions file;
    private final LiveSession session;
    private final RunLog log;
    private final PrintWriter err;
    private final SerialScheduler pipeline;
    private final CompletableFuture<PipelineOutcome> end = new CompletableFuture<>();
    private final StartedReleases begun = new StartedReleases();
    private final PipelineTasks tasks;
    private final Optional<LiveReport> report;
    private final String text;
    private final Path directory;
    private final ShellStep shell;
    private final ShutdownState leaving = new ShutdownState(ShutdownState.SIGNAL);
    private final StepRegistry steps;

    /**
     * Validates the Jenkinsfile without running it.
     *
     * @param check provides the {@code --yes} and {@code --verbose} settings
     * @param report written when the run ends or is stopped
     * @throws UsageError if the Jenkinsfile is invalid or calls a step that is unsupported outside Jenkins
     * @throws BadArgumentsException if a step or the command has invalid arguments
     */
    public FileRun(
            CommandSpec spec, FileOptions file, LiveSession session, CheckOptions check, Optional<LiveReport> report)
            throws IOException {
        boolean yes = check.yes();
        this.report = report;
        this.spec = spec;
        this.file = file;
        this.session = session;
        this.err = spec.commandLine().getErr();
        text = file.text();
        directory = file.directory();
        pipeline = new SerialScheduler(session.scheduler(), end::completeExceptionally);
        tasks = new PipelineTasks(session.scheduler(), end::completeExceptionally);
        log = new RunLog(spec.commandLine().getOut(), pipeline, report);
        ApprovalLimits approval = new ApprovalLimits(session.person(), yes);
        RealSteps checked = new RealSteps(file.skipped(), yes || Consoles.attended());
        DryRun.check(text, file.name(), checked, surroundings(Workspace.over(directory)), approval);
        shell = checked.shell();
        FileHost.Around around = new FileHost.Around(
                session,
                pipeline,
                LiveReport.over(session.rollouts(), report),
                gate(yes),
                approval,
                begun,
                tasks,
                log,
                check.verbose(),
                report);
        steps = checked.answered(GreySteps.addTo(
                checked.registry(around.gate()), (step, context, body) -> new FileHost(around, step, context, body)));
    }

    /** Adds the basic environment variables of this machine, unless the command line overrides them. */
    private PipelineOptions surroundings(Workspace files) throws IOException {
        PipelineOptions said = file.surroundings(files);
        Map<String, String> machine = new TreeMap<>(System.getenv());
        machine.keySet().retainAll(OF_THE_MACHINE);
        return said.environment(machine).environment(said.environment());
    }

    private InputGate gate(boolean yes) {
        return yes
                ? (question, answer) -> {
                    log.say(question.message() + (question.message().contains("\n") ? "\n" : ": ") + "yes, says --yes");
                    answer.accept(InputGate.Decision.yes(session.person(), question.defaults()));
                }
                : new Terminal(System.in, log::say, session.person(), pipeline, leaving);
    }

    /** Runs the pipeline until it ends or the user presses Ctrl-C. */
    public int run() throws IOException {
        log.say(file.name() + " runs for real: commands on this machine, in " + directory
                + ", whatever agent they are for");
        if (!file.skipped().isEmpty()) {
            log.say("left out, as --skip says: " + String.join(", ", file.skipped()));
        }
        Pipeline loaded = Pipeline.load(text, file.name(), steps, surroundings(Workspace.real(directory)));
        pipeline.execute(() -> loaded.start(pipeline, log).done().thenAccept(end::complete));
        try {
            PipelineOutcome outcome = LiveSession.await(end);
            awaitReleases();
            session.ended(
                    outcome.result() == BuildResult.SUCCESS, outcome.result().name());
            return told(outcome);
        } catch (InterruptedException e) {
            letGo();
            return ExitCodes.ABORTED;
        } catch (CompletionException e) {
            letGo();
            throw e;
        }
    }

    /** A timeout abandons a step that is slow to stop, but the step's release still continues to a safe state. */
    private void awaitReleases() throws InterruptedException {
        for (StartedReleases.Driven each : begun.driven()) {
            if (!each.release().result().isDone()) {
                log.say("the release of " + each.app() + " goes on without its step: waiting for its end");
            }
            if (LiveSession.await(each.release().result()).outcome() == ReleaseResult.Outcome.OPEN) {
                begun.leftOpen(each.spec());
            }
        }
    }

    private int told(PipelineOutcome outcome) {
        List<ReleaseSpec> open = begun.open();
        List<String> further = open.stream()
                .map(left ->
                        "the release of " + StartedReleases.app(left) + " has not ended. Go on with: " + again(left))
                .toList();
        further.forEach(line -> err.println("grey: " + line));
        boolean refused = !begun.changed()
                && outcome.failure()
                        .filter(PipelineOutcome.Failure::isRejection)
                        .isPresent();
        if (refused) {
            err.println("grey: nothing was changed in any cluster: "
                    + outcome.failure().orElseThrow().message());
        }
        err.flush();
        report.ifPresent(page -> page.write(
                outcome.result().name(),
                Stream.concat(outcome.failure().map(PipelineOutcome.Failure::message).stream(), further.stream())
                        .collect(Collectors.joining("\n")),
                refused));
        if (!open.isEmpty() || outcome.isOpen()) {
            return ExitCodes.OPEN;
        }
        if (refused) {
            return ExitCodes.BAD_INPUT;
        }
        List<String> back = begun.back();
        if (outcome.result() == BuildResult.SUCCESS && !back.isEmpty()) {
            err.println("grey: the pipeline succeeded, but not the release of " + String.join(", ", back)
                    + ": it was rolled back, at least in some clusters");
            err.flush();
            return ExitCodes.FAILED;
        }
        return code(outcome.result());
    }

    private static int code(BuildResult result) {
        return switch (result) {
            case SUCCESS -> ExitCodes.OK;
            case ABORTED -> ExitCodes.ABORTED;
            default -> ExitCodes.FAILED;
        };
    }

    /** Stops the pipeline and detaches from its releases. The clusters keep their state. */
    private void letGo() {
        leaving.now();
        pipeline.stop();
        shell.stop();
        PipelineTasks.Stopping stopping = tasks.stop("the end of this command");
        List<StartedReleases.Driven> driven = begun.driven();
        CompletableFuture<?>[] given = Stream.concat(
                        Stream.of(stopping.ended()),
                        driven.stream().map(each -> each.release().detach()))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(given).get(LET_GO_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            err.println("grey: not everything ended in time, so a Lease may be left; the next process waits"
                    + " until it expires");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<String> left = driven.stream()
                .map(each -> "the release of " + each.app() + " is left as it is. Go on with: " + again(each.spec()))
                .toList();
        report.ifPresent(page -> page.write(
                BuildResult.ABORTED.name(),
                Stream.concat(Stream.of("stopped"), left.stream()).collect(Collectors.joining("\n")),
                false));
        session.ended(false, "stopped");
        err.println("grey: stopped; nothing more of " + file.name() + " runs");
        stopping.words().forEach(line -> err.println("grey: " + line));
        left.forEach(line -> err.println("grey: " + line));
        err.flush();
    }

    private String again(ReleaseSpec left) {
        return ResumeHint.resumeAlone(spec, StartedReleases.app(left), left.clusters())
                + " (the release alone), or run " + file.name()
                + " again: from its beginning, and it goes on with what is under way";
    }
}
