package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ShortImageNames;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.live.StatusText;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.HistoryJson;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.UserAction;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppAction;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code grey history}: shows the release history stored in the clusters. */
@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the history of releases, rollbacks, promotions and other actions on apps in"
                    + " all clusters, each with its user and outcome. The newest entry is last. Exits with"
                    + " code 3 if the history is incomplete because a cluster is unreachable.",
            "",
            "  grey history --since today      all apps",
            "  grey history shop/cart          one app"
        })
final class HistoryCommand extends FleetCommand {
    private static final ZoneId LOCAL_ZONE = ZoneId.systemDefault();
    private static final DateTimeFormatter DATE_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(LOCAL_ZONE);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm").withZone(LOCAL_ZONE);

    @Mixin
    private AppArgument app;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Omits releases that ended before this time. Use 'today', a date such as 2026-12-01, or a relative duration such as 8h or 7d.")
    private String since;

    @Override
    public Integer call() throws IOException {
        Optional<AppKey> only = app.find();
        try (LiveSession session = LiveSession.open(clusters, err())) {
            Instant from = from(session.scheduler().now());
            ReleaseHistory history = LiveSession.await(ReleaseHistory.of(session.fleet(app.listedNamespace()), only));
            if (history.errors().isEmpty() && lines(history).isEmpty()) {
                SimilarApp.requireKnown(session, app);
            }
            ReleaseHistory shown = history.since(from);
            if (output.isJson()) {
                output.print(HistoryJson.of(shown) + "\n");
            } else {
                int width = Consoles.size().columns();
                List<String> lines = lines(shown);
                lines.forEach(line -> out().println(TextTables.wrapped(line, width, "      ")));
                if (lines.isEmpty()) {
                    out().println("no releases"
                            + only.map(key -> " of " + key.describe()).orElse("") + " found"
                            + (history.errors().isEmpty() ? "" : " in the reachable clusters")
                            + (since == null ? "" : " since " + DATE_TIME.format(from)));
                }
            }
            return reportMissing(history.errors());
        } catch (InterruptedException e) {
            return ExitCodes.ABORTED;
        }
    }

    private Instant from(Instant now) {
        if (since == null) {
            return Instant.MIN;
        }
        if (since.equals("today")) {
            return now.atZone(LOCAL_ZONE).toLocalDate().atStartOfDay(LOCAL_ZONE).toInstant();
        }
        try {
            return since.matches("\\d{4}-.*")
                    ? LocalDate.parse(since).atStartOfDay(LOCAL_ZONE).toInstant()
                    : now.minus(Durations.parse(since));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--since: '" + since + "' is not a valid time. Use 'today', a date such as"
                            + " 2026-12-01, or a relative duration such as 8h or 7d",
                    e);
        }
    }

    /** Formats releases and other actions in order of start time. */
    private static List<String> lines(ReleaseHistory history) {
        record Entry(Instant at, List<String> lines) {}
        return Stream.concat(
                        history.releases().stream().map(each -> new Entry(each.started(), lines(each))),
                        history.actions().stream()
                                .map(each -> new Entry(each.action().at(), lines(each))))
                .sorted(Comparator.comparing(Entry::at))
                .flatMap(entry -> entry.lines().stream())
                .toList();
    }

    private static List<String> lines(AppAction action) {
        return List.of(
                DATE_TIME.format(action.action().at()) + "  " + action.key().describe() + "  "
                        + action.action().text() + " in " + action.cluster(),
                "  by " + action.action().by());
    }

    private static List<String> lines(PastRelease release) {
        List<String> lines = new ArrayList<>();
        String what = release.startDetails()
                .map(each -> each.installs()
                        ? ShortImageNames.shortened(each.to()) + " (first installation)"
                        : ShortImageNames.change(each.from(), each.to(), each.config()))
                .orElse("(details of how this release started are no longer stored)");
        lines.add(DATE_TIME.format(release.started()) + "  " + release.key().describe() + "  " + what + "  "
                + end(release));
        lines.add("  " + (release.by().isEmpty() ? "" : "by " + release.by() + ", ")
                + release.group().map(GroupDetails::describe).orElse("release " + release.release())
                + release.startDetails().map(HistoryCommand::plan).orElse(""));
        release.group()
                .ifPresent(group -> lines.add("  stages: " + group.layout().describe()));
        if (release.group()
                .filter(group -> group.release().equals(release.release()))
                .isEmpty()) {
            StatusText.workloads(release.workloads()).ifPresent(lines::add);
        }
        appendActions(release.actions(), lines);
        return lines;
    }

    /**
     * Appends one line for each action. Consecutive identical actions, such as approvals of successive batches, share
     * one line.
     */
    private static void appendActions(List<UserAction> actions, List<String> lines) {
        for (int at = 0, next; at < actions.size(); at = next) {
            UserAction first = actions.get(at);
            next = at + 1;
            while (next < actions.size() && actions.get(next).text().equals(first.text())) {
                next++;
            }
            String more = next == at + 1
                    ? ""
                    : " (" + (next - at) + " times, until "
                            + TIME.format(actions.get(next - 1).at()) + ")";
            lines.add("  " + TIME.format(first.at()) + " " + first.text() + more);
        }
    }

    private static String plan(ReleaseStartDetails what) {
        return (what.sizes().isEmpty() ? "" : ", batches " + String.join(", ", what.sizes())) + ", plan " + what.plan();
    }

    private static String end(PastRelease release) {
        long changed = release.clusters().size();
        String where = changed == 0 ? "" : " in " + CountText.of(changed, "cluster");
        if (release.end().isEmpty()) {
            long done = release.clusters().values().stream()
                    .filter(stage -> stage != Stage.UNDER_WAY)
                    .count();
            return "not finished: started" + where + ", completed in " + done;
        }
        PastRelease.End end = release.end().get();
        boolean isRollback = end.outcome().equals("released")
                && release.startDetails().filter(each -> each.back()).isPresent();
        return (isRollback ? "rollback completed" : end.outcome().replace('-', ' ')) + where + " after "
                + Durations.rough(Duration.between(release.started(), end.at()))
                + (end.reason().isEmpty() ? "" : ": " + end.reason());
    }
}
