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
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverRun;
import io.jenkins.plugins.greyrelease.step.failover.SwitchEnvironment;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code grey failover}: moves the apps of a cluster or data centre to other clusters. */
@Command(
        name = "failover",
        mixinStandardHelpOptions = true,
        description = {
            "Moves the apps of a cluster or data centre to others: pods come up there before they go here. Says first which"
                    + " apps cannot go, and why. The same command again goes on with what was begun.",
            "",
            "  grey failover --from idc:gd9 --to idc:nh --namespaces shop,pay --plan    where each app would go",
            "  grey failover --from idc:gd9 --to idc:nh --namespaces shop,pay",
            "  grey failover --from idc:gd9 --to idc:nh --namespaces shop,pay --back    as it was before",
            "",
            "Exit code 0: done; 1: some apps have not moved; 2: rejected, nothing was changed; 3: a cluster is"
                    + " unreachable, so run the command again later."
        })
final class FailoverCommand extends FleetCommand {
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    @Mixin
    private FailoverOptions options;

    @Override
    public Integer call() throws IOException {
        ClusterFailoverArgs args = options.args();
        try (LiveSession session = LiveSession.open(clusters, err())) {
            FailoverScope scope = args.scope(session.fleet());
            if (!args.terms().dryRun() && !confirmed(session, args)) {
                err().println("grey: nothing was changed");
                return ExitCodes.ABORTED;
            }
            Failover failover = new Failover(
                    scope,
                    args.terms(),
                    session.registries(),
                    session.scheduler(),
                    session.ids(),
                    new Terminal(session));
            FailoverResult result = await(failover);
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
            err().println("grey: stopped; what has begun is left as it is. Run it again to go on");
            return ExitCodes.ABORTED;
        }
    }

    /** Prompts for confirmation if the fleet requires it. */
    private boolean confirmed(LiveSession session, ClusterFailoverArgs args) throws InterruptedException {
        if (!BeginQuestion.asks(spec, clusters.requiresConfirmation(), options.skipsConfirmation())) {
            return true;
        }
        String question = (args.terms().back() ? "Return" : "Move") + " the apps of " + String.join(", ", args.from())
                + " to " + String.join(", ", args.to()) + "? (--plan shows which)";
        return new BatchCheck(new CheckOptions(), System.in, session.person()).confirmed(question, out()::println);
    }

    /** On Ctrl-C, waits for writes in progress to finish. */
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

        Terminal(LiveSession session) {
            this.session = session;
        }

        @Override
        public void planned(List<String> lines) {
            lines.forEach(out()::println);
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
            log("the pods are up in " + environment.get(SwitchEnvironment.TO) + ", now the requests: "
                    + command.command());
            return ClusterFailoverRun.switched(
                    new BatchCheck(command, System.in, session.person()).run(environment, "requests", "", this::log));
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
                            : "pods there may still run, and write to the same data. If it is certain that "
                                    + String.join(", ", unconfirmed) + (unconfirmed.size() == 1 ? " is" : " are")
                                    + " off, add --off " + String.join(",", unconfirmed));
        }
    }
}
