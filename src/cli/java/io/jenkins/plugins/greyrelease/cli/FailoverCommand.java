package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FailoverOptions;
import io.jenkins.plugins.greyrelease.failover.Failover;
import io.jenkins.plugins.greyrelease.failover.FailoverHooks;
import io.jenkins.plugins.greyrelease.failover.FailoverPlan;
import io.jenkins.plugins.greyrelease.failover.FailoverResult;
import io.jenkins.plugins.greyrelease.failover.FailoverScope;
import io.jenkins.plugins.greyrelease.failover.WaitingRelease;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverRun;
import io.jenkins.plugins.greyrelease.step.failover.SwitchEnvironment;
import io.jenkins.plugins.greyrelease.step.failover.WaitingReleaseRollback;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grey failover}: moves the apps of a cluster or data centre to other clusters. */
@Command(
        name = "failover",
        mixinStandardHelpOptions = true,
        description = {
            "Moves the apps of a cluster or data centre to other clusters. Pods start in the target"
                    + " clusters before the source clusters are scaled down. Before it moves anything, the command lists the apps that cannot be moved, with the reason. Rerun the command to resume an interrupted failover.",
            "",
            "  grey failover --from idc:gd9 --to idc:nh -n shop,pay --dry-run    show the plan only",
            "  grey failover --from idc:gd9 --to idc:nh -n shop,pay",
            "  grey failover --from idc:gd9 --to idc:nh -n shop,pay --back    move the apps back",
            "",
            "Exits with code 0 on success, 1 if some apps were not moved, 2 if the"
                    + " failover was rejected and nothing was changed, and 3 if a cluster is"
                    + " unreachable. After code 3, rerun the command later."
        })
final class FailoverCommand extends ChangeCommand {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    @Mixin
    private FailoverOptions options;

    @Override
    public Integer call() throws IOException {
        ClusterFailoverArgs args = options.args(dryRun);
        try (LiveSession session = LiveSession.open(clusters, err())) {
            FailoverScope scope = args.scope(session.fleet());
            if (!args.settings().dryRun() && !confirmed(session, args)) {
                err().println("grey: nothing was changed");
                return ExitCodes.ABORTED;
            }
            Failover failover = new Failover(
                    scope,
                    args.settings(),
                    session.registries(),
                    session.scheduler(),
                    session.ids(),
                    new Terminal(session));
            FailoverResult result = await(failover);
            output.setResult(ClusterFailoverRun.map(result, args.settings().back()));
            if (!result.reason().isEmpty()) {
                err().println("grey: " + result.reason());
            }
            return switch (result.outcome()) {
                case DONE -> ExitCodes.OK;
                case REFUSED -> ExitCodes.BAD_INPUT;
                case FAILED -> ExitCodes.FAILED;
                case ABORTED -> ExitCodes.ABORTED;
                case OPEN, UNREACHABLE -> ExitCodes.OPEN;
            };
        } catch (InterruptedException e) {
            err().println("grey: stopped. Changes made so far remain in place. Rerun the command to resume");
            return ExitCodes.ABORTED;
        }
    }

    /** Prompts for confirmation if the fleet requires it. */
    private boolean confirmed(LiveSession session, ClusterFailoverArgs args) throws InterruptedException {
        if (!StartConfirmation.shouldPrompt(spec, clusters.requiresConfirmation(), options.skipsConfirmation())) {
            return true;
        }
        String question = (args.settings().back() ? "Undo the failover of" : "Fail over") + " the apps from "
                + String.join(", ", args.from()) + " to " + String.join(", ", args.to())
                + "? (--dry-run lists the affected apps)";
        return new BatchCheck(new CheckOptions(), System.in, session.person()).confirmed(question, out()::println);
    }

    /**
     * Runs the failover and waits for the result. On Ctrl-C, stops the failover and waits for the writes in progress to
     * finish.
     */
    private static FailoverResult await(Failover failover) throws InterruptedException {
        CompletableFuture<FailoverResult> end = failover.start();
        try {
            return LiveSession.await(end);
        } catch (InterruptedException e) {
            failover.stop("Ctrl-C");
            return LiveSession.await(end);
        }
    }

    /** Prints the failover's output, with timestamps on progress lines. */
    private final class Terminal implements FailoverHooks {
        private final LiveSession session;
        private final WaitingReleaseRollback rollback;

        Terminal(LiveSession session) {
            this.session = session;
            this.rollback = new WaitingReleaseRollback(
                    new WaitingReleaseRollback.Caller(
                            session.person(), session.fleet(), session.proof(), (namespace, names) -> List.of()),
                    session.scheduler(),
                    session.ids(),
                    fleet -> session.newEngine(() -> fleet));
        }

        @Override
        public void planned(List<String> lines) {
            lines.forEach(out()::println);
        }

        @Override
        public CompletableFuture<String> rollBack(WaitingRelease release, List<String> off, Consumer<String> log) {
            return rollback.start(release, off, log);
        }

        @Override
        public String by() {
            return session.by();
        }

        @Override
        public boolean switchesRequests() {
            return options.traffic().isPresent();
        }

        @Override
        public CompletableFuture<String> switchRequests(List<FailoverPlan.Move> moves) {
            Map<String, String> environment = SwitchEnvironment.of(moves);
            CheckOptions command = options.traffic().orElseThrow();
            log("the pods are ready in " + environment.get(SwitchEnvironment.TO)
                    + ". Running the traffic switch command: " + command.command());
            return ClusterFailoverRun.switched(new BatchCheck(command, System.in, session.person())
                    .run(environment, "the traffic switch", "", this::log));
        }

        @Override
        public void log(String line) {
            out().println(CLOCK.format(session.scheduler().now()) + "  " + line);
        }

        @Override
        public CompletableFuture<String> areOff(List<String> unreachable, String question) {
            List<String> unconfirmed = unreachable.stream()
                    .filter(each -> !options.off().contains(each))
                    .toList();
            return CompletableFuture.completedFuture(
                    unconfirmed.isEmpty()
                            ? ""
                            : "pods in an unreachable cluster may still be running and"
                                    + " writing to the same data. If you are certain that "
                                    + String.join(", ", unconfirmed) + (unconfirmed.size() == 1 ? " is" : " are")
                                    + " shut down, add --off " + String.join(",", unconfirmed));
        }
    }
}
