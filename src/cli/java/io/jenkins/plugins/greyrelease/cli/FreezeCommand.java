package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.approval.ApprovalWindow;
import io.jenkins.plugins.greyrelease.cli.live.FreezeStatus;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.release.freeze.Freeze;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.release.overview.FleetResponses;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.step.freeze.FreezeOverrideArgs;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code grey freeze}: manages the freezes and release windows that are stored in the clusters. */
@Command(
        name = "freeze",
        mixinStandardHelpOptions = true,
        description =
                "Sets, lists, lifts and overrides freezes and release windows. No release starts in a frozen cluster,"
                        + " and a release in progress waits before its next batch.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            FreezeCommand.SetFreeze.class,
            FreezeCommand.ListFreezes.class,
            FreezeCommand.LiftFreeze.class,
            FreezeCommand.OverrideFreezes.class
        })
final class FreezeCommand extends CommandWithSubcommands {
    /** A command that changes one freeze in each selected cluster. */
    abstract static class Change extends ChangeCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the freeze, such as year-end.")
        String name;

        FleetResponses<Boolean> apply(LiveSession session, Function<FreezeStore, CompletableFuture<Boolean>> change)
                throws InterruptedException {
            return LiveSession.await(FleetResponses.all(
                    session.fleet(), member -> change.apply(new FreezeStore(member.cluster(), session.scheduler()))));
        }

        /** Reports the clusters in which the change has failed, and returns the exit code. */
        int reportErrors(FleetResponses<Boolean> results, String verb) {
            List<String> changed = results.answers().keySet().stream()
                    .filter(results.answers()::get)
                    .toList();
            output.setResult(
                    new TreeMap<>(Map.of("name", name, "changed", changed, "silent", silent(results.errors()))));
            if (results.errors().isEmpty()) {
                return ExitCodes.OK;
            }
            results.errors().values().forEach(error -> err().println("grey: " + error));
            err().println("grey: freeze " + name + " was not " + verb + " in "
                    + String.join(", ", results.errors().keySet()) + ". Fix the cause and run the command again");
            return ExitCodes.OPEN;
        }
    }

    @Command(
            name = "set",
            mixinStandardHelpOptions = true,
            description = {
                "Stores a freeze or a release window in the selected clusters. Replaces the one that has the same name.",
                "",
                "  grey freeze set incident --clusters idc:gd9 --reason 'Database failure'",
                "  grey freeze set sale --from 2030-11-10 --until 2030-11-13 --reason Sale"
            })
    static final class SetFreeze extends Change {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Reason that a blocked release shows.")
        private String reason;

        @Option(
                names = "--from",
                paramLabel = "TIME",
                description = "Start, such as 2030-12-23 or 2030-12-23T18:00. A date means 00:00 (default: now).")
        private String from;

        @Option(
                names = "--until",
                paramLabel = "TIME",
                description = "End, in the same form as --from (default: until it is lifted).")
        private String until;

        @Option(
                names = "--window",
                paramLabel = "RULE",
                description =
                        "Sets a release window instead of a freeze. The RFC 5545 recurrence rule defines when the window"
                                + " opens, such as 'FREQ=WEEKLY;BYDAY=MO,TU,WE,TH;BYHOUR=9'.")
        private String window;

        @Option(
                names = "--window-length",
                paramLabel = "TIME",
                description = "Time for which the window stays open, such as 8h.")
        private String windowLength;

        @Option(
                names = "--zone",
                paramLabel = "ZONE",
                description = "Time zone of --from, --until and --window, such as Europe/Berlin (default: UTC).")
        private String zone = "UTC";

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (!NamePatterns.LABEL.matcher(name).matches()) {
                throw usageError("the name '" + name + "' " + NamePatterns.LABEL_ALLOWED);
            }
            if (Printable.line(reason).isBlank() || reason.length() > FreezeOverrideArgs.MAX_REASON_LENGTH) {
                throw usageError("--reason must have 1 to " + FreezeOverrideArgs.MAX_REASON_LENGTH + " characters");
            }
            ZoneId zoneId = zoneId();
            try (LiveSession session = LiveSession.open(clusters, err())) {
                Instant now = session.scheduler().now().truncatedTo(ChronoUnit.SECONDS);
                Freeze freeze = new Freeze(
                        name,
                        Printable.line(reason),
                        session.by(),
                        time("--from", from, zoneId),
                        time("--until", until, zoneId),
                        window());
                checkEnd(freeze, now);
                FleetResponses<Boolean> results = apply(session, store -> store.set(freeze));
                if (!results.answers().isEmpty()) {
                    out().println((dryRun.isSet() ? "would set " : "set ") + name + " in "
                            + String.join(", ", results.answers().keySet()) + ": " + FreezeStatus.schedule(freeze));
                }
                return reportErrors(results, "set");
            }
        }

        private void checkEnd(Freeze freeze, Instant now) {
            if (freeze.hasEnded(now)) {
                throw usageError("--until: '" + until + "' is in the past. To end a freeze, use 'grey freeze lift'");
            }
            if (freeze.from().filter(freeze::hasEnded).isPresent()) {
                throw usageError("--until must be later than --from");
            }
            if (freeze.window().filter(each -> each.nextOpening(now).isEmpty()).isPresent()) {
                throw usageError("--window: the window never opens again. To block all releases, omit --window");
            }
        }

        private ZoneId zoneId() {
            try {
                return ZoneId.of(zone);
            } catch (DateTimeException e) {
                throw usageError("--zone: '" + zone
                        + "' is not a valid time zone. Use a value such as 'Europe/Berlin' or 'UTC'");
            }
        }

        private Optional<Instant> time(String option, String text, ZoneId zoneId) {
            try {
                return Optional.ofNullable(text)
                        .map(given -> DateTimeFormatter.ISO_DATE_TIME.parseBest(
                                given.contains(":") ? given.replace(' ', 'T') : given + "T00:00",
                                OffsetDateTime::from,
                                LocalDateTime::from))
                        .map(time -> time instanceof LocalDateTime local
                                ? local.atZone(zoneId).toInstant()
                                : Instant.from(time));
            } catch (DateTimeException e) {
                throw usageError(option + ": '" + text
                        + "' is not a valid time. Use a value such as 2030-12-23 or 2030-12-23T18:00");
            }
        }

        private Optional<ApprovalWindow> window() {
            if ((window == null) != (windowLength == null)) {
                throw usageError("specify both --window and --window-length, or neither");
            }
            try {
                return Optional.ofNullable(window)
                        .map(rule -> ApprovalWindow.of(rule, Durations.parse(windowLength), zone));
            } catch (IllegalArgumentException e) {
                throw usageError("invalid release window: " + e.getMessage());
            }
        }
    }

    @Command(
            name = "lift",
            mixinStandardHelpOptions = true,
            description = "Removes a freeze or a release window from the selected clusters.")
    static final class LiftFreeze extends Change {
        @Override
        public Integer call() throws IOException, InterruptedException {
            try (LiveSession session = LiveSession.open(clusters, err())) {
                FleetResponses<Boolean> results = apply(session, store -> store.lift(name));
                List<String> lifted = results.answers().keySet().stream()
                        .filter(results.answers()::get)
                        .toList();
                if (!lifted.isEmpty()) {
                    out().println((dryRun.isSet() ? "would lift " : "lifted ") + name + " in "
                            + String.join(", ", lifted));
                } else if (results.errors().isEmpty()) {
                    err().println("grey: no selected cluster has a freeze named '" + name
                            + "'. Check the name with 'grey freeze list'");
                    return ExitCodes.BAD_INPUT;
                }
                return reportErrors(results, "lifted");
            }
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "Lists the freezes, release windows and recorded overrides, and shows which clusters are frozen now.")
    static final class ListFreezes extends FleetCommand {
        @Override
        public Integer call() throws IOException, InterruptedException {
            try (LiveSession session = LiveSession.open(clusters, err())) {
                FreezeStatus status = LiveSession.await(FreezeStatus.read(session));
                status.listing(session.scheduler().now()).forEach(out()::println);
                Map<String, Object> result = status.json(session.scheduler().now());
                result.put("silent", silent(status.unread()));
                output.setResult(result);
                return reportMissing(status.unread());
            }
        }
    }

    @Command(
            name = "override",
            mixinStandardHelpOptions = true,
            description = {
                "Exempts one app from all freezes of the selected clusters for a limited time. Records the user and the reason.",
                "",
                "  grey freeze override shop/cart --reason 'INC-42: checkout fails'"
            })
    static final class OverrideFreezes extends ChangeCommand {
        @Mixin
        private AppArgument app;

        private final TaskOptions options =
                new TaskOptions(FreezeOverrideArgs.SPEC, Set.of("app", "namespace", "clusters"));

        /** Called by picocli with this command's specification. */
        @Spec
        void setOptions(CommandSpec own) {
            options.addTo(own);
        }

        @Override
        public Integer call() throws IOException {
            Map<String, Object> given = options.given();
            given.put("app", app.argument());
            given.put("namespace", app.namespace());
            if (clusters.selectsClusters()) {
                // Explicit clusters need not run the app yet, so that a first installation can get an override.
                given.put(
                        "clusters",
                        clusters.spec().clusters().stream()
                                .map(ClusterSpec::name)
                                .toList());
            }
            return run(FreezeOverrideArgs.from(given));
        }
    }
}
