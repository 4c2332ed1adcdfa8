package io.jenkins.plugins.greyrelease.cli.live;

import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.overview.AppReading;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Pods;
import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading;
import io.jenkins.plugins.greyrelease.release.overview.ClusterReading.Outage;
import io.jenkins.plugins.greyrelease.release.overview.FailingPod;
import io.jenkins.plugins.greyrelease.release.overview.LeftOut;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseOverview;
import io.jenkins.plugins.greyrelease.release.overview.ReleaseOwner;
import io.jenkins.plugins.greyrelease.release.overview.Waiting;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats releases in progress for a terminal, with a few wrapped lines for each release. */
public final class StatusText {
    /** If a list has more clusters than this, the status shows the number of clusters instead of their names. */
    private static final int MAX_LISTED_CLUSTERS = 4;

    private static final String COMMAND = "  to resume: ";
    static final String RETURN_COMMAND = "  to fail back: ";
    static final String FINISH_COMMAND = "  to finish: ";

    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    private final Instant now;
    private final Function<ReleaseOverview, String> resume;
    private final boolean timed;
    private final List<String> lines = new ArrayList<>();

    private StatusText(Instant now, Function<ReleaseOverview, String> resume, boolean timed) {
        this.now = now;
        this.resume = resume;
        this.timed = timed;
    }

    /**
     * Formats the full status.
     *
     * @param resume given a release that has no owner, returns the command line that resumes it
     * @param failovers the lines of {@link FailoverStatus}
     * @param width the terminal width in columns
     */
    public static String of(
            List<ClusterReading> clusters,
            List<String> failovers,
            Instant now,
            Function<ReleaseOverview, String> resume,
            int width) {
        return wrapped(new StatusText(now, resume, true).all(clusters, failovers), width);
    }

    /**
     * Formats the status to fit one screen. If the full status is too long, each release is shortened to two lines, and
     * releases that need user action are listed first.
     *
     * @param rows the terminal height
     */
    public static String fitting(
            List<ClusterReading> clusters,
            List<String> failovers,
            Instant now,
            Function<ReleaseOverview, String> resume,
            int rows,
            int width) {
        String full = of(clusters, failovers, now, resume, width);
        if (full.lines().mapToInt(line -> rows(line, width)).sum() <= rows) {
            return full;
        }
        List<String> lines = wrapped(new StatusText(now, resume, true).brief(clusters, failovers), width)
                .lines()
                .toList();
        if (lines.size() <= rows) {
            return String.join("\n", lines);
        }
        int shown = Math.max(0, rows - 1);
        return String.join("\n", lines.subList(0, shown)) + "\n"
                + TextTables.wrapped("... " + (lines.size() - shown) + " more lines", width, "");
    }

    /** Returns the number of rows that a line occupies when the terminal wraps it. */
    private static int rows(String line, int width) {
        return Math.max(1, (TextTables.width(line) + width - 1) / width);
    }

    private static String wrapped(List<String> lines, int width) {
        StringBuilder text = new StringBuilder();
        for (String line : lines) {
            if (Stream.of(COMMAND, RETURN_COMMAND, FINISH_COMMAND).anyMatch(line::startsWith)) {
                // Do not wrap a command, because users copy it into a shell.
                text.append(line).append('\n');
                continue;
            }
            String indent = " ".repeat(line.length() - line.stripLeading().length() + 2);
            text.append(TextTables.wrapped(line, width, indent)).append('\n');
        }
        return text.toString();
    }

    /** Formats the status without elapsed times, so that a difference in the text indicates a real change. */
    public static String withoutTimes(List<ClusterReading> clusters, List<String> failovers, Instant now) {
        return String.join("\n", new StatusText(now, release -> "", false).all(clusters, failovers));
    }

    private List<String> brief(List<ClusterReading> clusters, List<String> failovers) {
        clusters.forEach(cluster -> cluster.outage().ifPresent(outage -> lines.add(unreachableLine(cluster, outage))));
        ReleaseOverview.of(clusters, now).stream()
                .sorted(Comparator.comparing(release -> release.waiting().reason()))
                .forEach(release -> {
                    long done = release.count(Stage.NEW) + release.count(Stage.OLD);
                    lines.add(release.title() + "  " + ShortImageNames.change(release.from(), release.to()) + "  "
                            + done + "/" + release.clusters().size() + " clusters");
                    lines.add("  " + timed(release.waiting()));
                });
        lines.addAll(failovers);
        return lines;
    }

    private List<String> all(List<ClusterReading> clusters, List<String> failovers) {
        Map<Object, List<ReleaseOverview>> releases = new LinkedHashMap<>();
        ReleaseOverview.of(clusters, now).forEach(each -> releases.computeIfAbsent(
                        each.group().<Object>map(group -> group).orElse(each), same -> new ArrayList<>())
                .add(each));
        releases.values().forEach(members -> members.get(0)
                .group()
                .ifPresentOrElse(group -> group(group, members), () -> release(members.get(0))));
        List<List<String>> idle = new ArrayList<>();
        for (ClusterReading cluster : clusters) {
            cluster.apps().stream()
                    .filter(app -> app.release().isEmpty())
                    .forEach(app -> idle.add(idle(cluster.cluster(), app)));
        }
        table(idle, "");
        lines.addAll(failovers);
        clusters.forEach(cluster -> cluster.outage().ifPresent(outage -> lines.add(unreachableLine(cluster, outage))));
        lines.addAll(LeftOut.of(clusters));
        return lines.isEmpty() ? List.of("nothing is in progress") : lines;
    }

    private void table(List<List<String>> rows, String indent) {
        TextTables.aligned(rows).lines().forEach(line -> lines.add(indent + line));
    }

    private static List<String> idle(String cluster, AppReading app) {
        return List.of(
                cluster,
                "no release",
                WorkloadFields.readyReplicas(app.stable()) + "/" + Workloads.replicas(app.stable()) + " ready",
                String.join(", ", PodImages.of(WorkloadFields.template(app.stable()))));
    }

    private String unreachableLine(ClusterReading cluster, Outage outage) {
        String since = elapsed(outage.known(now), " for ");
        return cluster.cluster()
                + (outage.reason().isEmpty()
                        ? ": no response" + since
                        : ": unreachable" + since + ": " + outage.reason());
    }

    /** Shows a release group as one release, with one line for each member. */
    private void group(GroupDetails group, List<ReleaseOverview> members) {
        ReleaseOverview first = members.get(0);
        lines.add(first.key().namespace() + "/" + group.layout().name() + "  "
                + group.layout().describe());
        lines.add("  " + group.describe()
                + (first.waiting().reason() == Waiting.Reason.DRIVER
                        ? ". No process is running it. Run its Jenkinsfile again, or roll back any member"
                        : ", owned by " + owner(first.owner())));
        List<String> order =
                group.layout().members().stream().map(GroupLayout::app).toList();
        table(
                members.stream()
                        .sorted(Comparator.comparing(
                                each -> order.indexOf(each.key().app())))
                        .map(each -> List.of(
                                each.key().app(),
                                ShortImageNames.change(each.from(), each.to()),
                                timed(each.waiting())))
                        .toList(),
                "  ");
        members.forEach(each -> each.clusters().forEach(this::failing));
        lines.add("");
    }

    private void release(ReleaseOverview release) {
        lines.add(release.title() + "  " + ShortImageNames.change(release.from(), release.to()));
        Waiting waiting = release.waiting();
        lines.add("  " + timed(waiting));
        if (waiting.reason() == Waiting.Reason.DRIVER) {
            lines.add(COMMAND + resume.apply(release));
        }
        lines.add("  release " + release.release()
                + release.origin()
                        .map(origin -> ", started " + elapsed(Optional.of(origin.since()), "") + " ago"
                                + (origin.by().isEmpty() ? "" : " by " + origin.by()))
                        .orElse("")
                + (waiting.reason() == Waiting.Reason.DRIVER ? "" : ", owned by " + owner(release.owner())));
        workloads(release.workloads()).ifPresent(lines::add);
        lines.add("  " + progress(release.clusters()));
        table(
                release.clusters().stream()
                        .filter(each -> each.stage() == Stage.UNDER_WAY)
                        .map(each -> row(each, waiting))
                        .toList(),
                "  ");
        release.clusters().forEach(this::failing);
        lines.add("");
    }

    /** Returns the line that names the other workloads of a release, if it has any. */
    public static Optional<String> workloads(List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("  released together with: " + String.join(", ", names));
    }

    private String owner(ReleaseOwner owner) {
        return owner.process()
                + (owner.state(now) == ReleaseOwner.State.QUIET
                        ? ", Lease not renewed" + elapsed(owner.lastRenewal(), " for ")
                        : "");
    }

    /** Returns text such as {@code 3 of 5 clusters done; pending: nh-a, nh-b}. */
    private static String progress(List<ClusterProgress> clusters) {
        long done = clusters.stream()
                .filter(each -> each.stage() == Stage.NEW || each.stage() == Stage.OLD)
                .count();
        return done + " of " + CountText.of(clusters.size(), "cluster") + " done"
                + names("; new version: ", clusters, Stage.NEW) + names("; rolled back: ", clusters, Stage.OLD)
                + names("; pending: ", clusters, Stage.TO_COME) + names("; unknown: ", clusters, Stage.UNSEEN);
    }

    private static String names(String title, List<ClusterProgress> clusters, Stage stage) {
        List<String> names = clusters.stream()
                .filter(each -> each.stage() == stage)
                .map(ClusterProgress::cluster)
                .toList();
        return names.isEmpty()
                ? ""
                : title + (names.size() <= MAX_LISTED_CLUSTERS ? String.join(", ", names) : names.size() + " clusters");
    }

    /** Groups pods that fail for the same reason into one line. */
    private void failing(ClusterProgress cluster) {
        Map<String, List<FailingPod>> groups = new LinkedHashMap<>();
        cluster.failing().forEach(pod -> groups.computeIfAbsent(pod.isNew() + pod.reason(), none -> new ArrayList<>())
                .add(pod));
        groups.values().forEach(pods -> {
            FailingPod first = pods.get(0);
            String more = pods.size() == 1 ? "" : " and " + (pods.size() - 1) + " more";
            lines.add("  " + cluster.cluster() + ": " + (first.isNew() ? "new" : "old") + " pod " + first.pod() + more
                    + ": " + first.reason());
        });
    }

    /**
     * @param reported the reason why the whole release is waiting; if this cluster is waiting for the same reason, its
     *     row does not repeat that reason
     */
    private List<String> row(ClusterProgress cluster, Waiting reported) {
        String batch = cluster.batch() == 0
                ? "-"
                : "batch " + cluster.batch() + (cluster.batches() == 0 ? "" : "/" + cluster.batches());
        return List.of(
                cluster.cluster(),
                batch,
                "new " + pods(cluster.newPods()),
                "old " + pods(cluster.oldPods()),
                cluster.waiting()
                        .filter(waits -> waits.reason() != Waiting.Reason.CHECK_TO_COME)
                        .filter(waits -> !reported.detail().equals(waits.text()))
                        .map(this::timed)
                        .orElse(""));
    }

    private static String pods(Pods pods) {
        return pods.ready() + "/" + pods.wanted() + " ready";
    }

    /**
     * Returns text such as {@code since 15:09:12 (4m): check of batch 1}. The time comes first, because the reason for
     * waiting can be several sentences long.
     */
    private String timed(Waiting waiting) {
        return waiting.since()
                        .map(at -> "since " + CLOCK.format(at) + elapsed(waiting.since(), " (") + "): ")
                        .orElse("")
                + waiting.text();
    }

    private String elapsed(Optional<Instant> since, String before) {
        return since.map(at -> before + (timed ? Durations.rough(Duration.between(at, now)) : ""))
                .orElse("");
    }
}
