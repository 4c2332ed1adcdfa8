package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.ImageNames;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.OneApp;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.HistoryJson;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease;
import io.jenkins.plugins.greyrelease.release.overview.PastRelease.Deed;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseHistory.AppDeed;
import io.jenkins.plugins.greyrelease.release.state.ReleaseBeginning;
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
            "Shows who released, rolled back or promoted what, and how it ended, over all clusters, and what else was done to"
                    + " apps; the newest last."
                    + " Exit code 3: a cluster cannot be reached, and its part is missing.",
            "",
            "  grey history --since today      all apps",
            "  grey history shop/cart          one app"
        })
final class HistoryCommand extends FleetCommand {
    private static final ZoneId HERE = ZoneId.systemDefault();
    private static final DateTimeFormatter WHEN =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(HERE);
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm").withZone(HERE);

    @Mixin
    private OneApp app;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only releases that went on then or later: 'today', a day such as 2026-12-01, or a time"
                    + " ago such as 8h or 7d.")
    private String since;

    @Option(names = "--json", description = "Prints JSON instead of text.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        Optional<AppKey> only = app.key();
        try (LiveSession session = LiveSession.open(clusters, err())) {
            Instant from = from(session.scheduler().now());
            ReleaseHistory history = LiveSession.await(ReleaseHistory.of(session.fleet(), only));
            if (only.isPresent() && history.errors().isEmpty() && lines(history).isEmpty()) {
                SimilarApp.requireKnown(session, only.get());
            }
            ReleaseHistory shown = history.since(from);
            if (json) {
                out().println(HistoryJson.of(shown));
            } else {
                int width = Consoles.size().columns();
                List<String> lines = lines(shown);
                lines.forEach(line -> out().println(TextTables.wrapped(line, width, "      ")));
                if (lines.isEmpty()) {
                    out().println((history.errors().isEmpty() ? "the clusters" : "the reachable clusters")
                            + " keep no release"
                            + only.map(key -> " of " + key.words()).orElse("")
                            + (since == null ? "" : " since " + WHEN.format(from)));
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
            return now.atZone(HERE).toLocalDate().atStartOfDay(HERE).toInstant();
        }
        try {
            return since.matches("\\d{4}-.*")
                    ? LocalDate.parse(since).atStartOfDay(HERE).toInstant()
                    : now.minus(Durations.parse(since));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--since: '" + since + "' is not 'today', a day such as 2026-12-01, or a time ago such as 8h or 7d",
                    e);
        }
    }

    /** Formats releases and other actions in order of start time. */
    private static List<String> lines(ReleaseHistory history) {
        record Entry(Instant at, List<String> lines) {}
        return Stream.concat(
                        history.releases().stream().map(each -> new Entry(each.begun(), lines(each))),
                        history.deeds().stream()
                                .map(each -> new Entry(each.deed().at(), lines(each))))
                .sorted(Comparator.comparing(Entry::at))
                .flatMap(entry -> entry.lines().stream())
                .toList();
    }

    private static List<String> lines(AppDeed deed) {
        return List.of(
                WHEN.format(deed.deed().at()) + "  " + deed.key().words() + "  "
                        + deed.deed().text() + " in " + deed.cluster(),
                "  by " + deed.deed().by());
    }

    private static List<String> lines(PastRelease release) {
        List<String> lines = new ArrayList<>();
        String what = release.what()
                .map(each -> ImageNames.change(each.from(), each.to(), each.config()))
                .orElse("(its first lines are no longer in the record)");
        lines.add(WHEN.format(release.begun()) + "  " + release.key().words() + "  " + what + "  " + end(release));
        lines.add("  " + (release.by().isEmpty() ? "" : "by " + release.by() + ", ") + "release " + release.release()
                + release.what().map(HistoryCommand::plan).orElse(""));
        deeds(release.deeds(), lines);
        return lines;
    }

    /** Collapses consecutive identical actions, such as votes on successive batches, into one line. */
    private static void deeds(List<Deed> deeds, List<String> lines) {
        for (int at = 0, next; at < deeds.size(); at = next) {
            Deed first = deeds.get(at);
            next = at + 1;
            while (next < deeds.size() && deeds.get(next).text().equals(first.text())) {
                next++;
            }
            String more = next == at + 1
                    ? ""
                    : " (" + (next - at) + " times, until "
                            + CLOCK.format(deeds.get(next - 1).at()) + ")";
            lines.add("  " + CLOCK.format(first.at()) + " " + first.text() + more);
        }
    }

    private static String plan(ReleaseBeginning what) {
        return (what.sizes().isEmpty() ? "" : ", batches " + String.join(", ", what.sizes())) + ", plan " + what.plan();
    }

    private static String end(PastRelease release) {
        long changed = release.clusters().size();
        String where = changed == 0 ? "" : " in " + CountText.of(changed, "cluster");
        if (release.end().isEmpty()) {
            long done = release.clusters().values().stream()
                    .filter(stage -> stage != Stage.UNDER_WAY)
                    .count();
            return "has not ended; begun" + where + ", done in " + done;
        }
        PastRelease.End end = release.end().get();
        boolean back = end.outcome().equals("released")
                && release.what().filter(each -> each.back()).isPresent();
        return (back ? "a rollback, done" : end.outcome().replace('-', ' ')) + where + " after "
                + Durations.rough(Duration.between(release.begun(), end.at()))
                + (end.reason().isEmpty() ? "" : ": " + end.reason());
    }
}
