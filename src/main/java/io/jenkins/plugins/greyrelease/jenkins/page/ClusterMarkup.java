package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.caption;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tag;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.picture.Chart;
import io.jenkins.plugins.greyrelease.picture.Legend;
import io.jenkins.plugins.greyrelease.picture.Mark;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import io.jenkins.plugins.greyrelease.picture.Svg;
import io.jenkins.plugins.greyrelease.picture.TimeAxis;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders the clusters of a release: a table of all clusters, and charts for the most important clusters. */
final class ClusterMarkup {
    /** The maximum number of charts, unless the user requests the charts of all clusters. */
    static final int DEFAULT_CHART_LIMIT = 12;
    /**
     * The maximum number of batches that are drawn as squares. If a release has more batches, its progress is shown
     * only as text.
     */
    private static final int MAX_SQUARES = 10;

    private final ReleaseView view;
    private final boolean everything;

    ClusterMarkup(ReleaseView view, boolean allCharts) {
        this.view = view;
        this.everything = allCharts;
    }

    DomContent content() {
        List<ClusterStatus> clusters = view.picture().clusters();
        return div().with(iff(
                        !clusters.isEmpty(),
                        div().withClass("grey-scroll")
                                .with(table().withClass("jenkins-table grey-clusters")
                                        .with(
                                                caption(say(
                                                                "page.clusters-of",
                                                                "Clusters in the release of {0}",
                                                                view.app()))
                                                        .withClass("jenkins-visually-hidden"),
                                                head(
                                                        say("page.cluster", "Cluster"),
                                                        say("page.batch", "Batch"),
                                                        say("page.pods", "Pods"),
                                                        say("page.how-it-stands", "Status")),
                                                tbody().with(each(clusters, ClusterMarkup::row))))))
                .with(charts());
    }

    static ContainerTag<?> head(String... columns) {
        return thead(tr().with(each(List.of(columns), name -> th(name).attr("scope", "col"))));
    }

    private static ContainerTag<?> row(ClusterStatus cluster) {
        return tr().with(
                        td(cluster.cluster()).attr("role", "rowheader").attr("translate", "no"),
                        td().withClass("grey-nowrap").with(batch(cluster)),
                        td().withClass("grey-nowrap").with(pods(cluster)),
                        td(span(symbol(cluster))
                                        .withClass("grey-sign " + tone(cluster))
                                        .attr("aria-hidden", "true"))
                                .with(span(" " + cluster.message().shown())));
    }

    private static ContainerTag<?> batch(ClusterStatus cluster) {
        if (cluster.batches() == 0) {
            return span("–");
        }
        ContainerTag<?> squares = tag("svg")
                .attr("class", "grey-batches")
                .attr("width", Integer.toString(cluster.batches() * 14))
                .attr("height", "12")
                .attr("aria-hidden", "true")
                .with(each(IntStream.range(0, cluster.batches()).boxed().toList(), i -> tag("rect")
                        .attr("x", Integer.toString(i * 14 + 1))
                        .attr("y", "1")
                        .attr("width", "10")
                        .attr("height", "10")
                        .attr("rx", "2")
                        .attr("class", i < cluster.batch() ? "begun" : "to-come")));
        return span(
                iff(cluster.batches() <= MAX_SQUARES, squares),
                span(" " + say("page.part-of", "{0} of {1}", cluster.batch(), cluster.batches())));
    }

    private static ContainerTag<?> pods(ClusterStatus cluster) {
        if (cluster.desired() + cluster.oldPods() + cluster.newPods() == 0) {
            return span("–");
        }
        int all = Math.max(1, Math.max(cluster.desired(), cluster.oldPods() + cluster.newPods()));
        double scale = 100.0 / all;
        int starting = cluster.newPods() - cluster.newReady();
        return span(tag("svg")
                        .attr("class", "grey-bar")
                        .attr("width", "90")
                        .attr("height", "12")
                        .attr("aria-hidden", "true")
                        .with(
                                Svg.rect(0, 0, cluster.newReady() * scale, 100, "area new"),
                                Svg.rect(cluster.newReady() * scale, 0, starting * scale, 100, "area new-starting"),
                                Svg.rect(cluster.newPods() * scale, 0, cluster.oldReady() * scale, 100, "area old"),
                                Svg.rect(
                                        (cluster.newPods() + cluster.oldReady()) * scale,
                                        0,
                                        (cluster.oldPods() - cluster.oldReady()) * scale,
                                        100,
                                        "area old-starting")))
                .with(span(" "
                        + say(
                                "page.pod-counts",
                                "{0} new, {1} old, {2} desired",
                                podCount(cluster.newPods(), cluster.newReady()),
                                podCount(cluster.oldPods(), cluster.oldReady()),
                                cluster.desired())));
    }

    private static String podCount(int pods, int ready) {
        return pods == ready ? Integer.toString(pods) : say("page.part-of", "{0} of {1}", ready, pods);
    }

    private static String symbol(ClusterStatus cluster) {
        if (cluster.paused()) {
            return "‖";
        }
        return switch (cluster.part()) {
            case NOT_BEGUN -> "–";
            case UNDER_WAY -> "▸";
            case NEW -> "✓";
            case GOING_BACK, OLD -> "↩";
        };
    }

    private static String tone(ClusterStatus cluster) {
        if (cluster.paused()) {
            return "tone-warn";
        }
        return switch (cluster.part()) {
            case NOT_BEGUN -> "tone-note";
            case UNDER_WAY -> "tone-batch";
            case NEW -> "tone-good";
            case GOING_BACK, OLD -> "tone-bad";
        };
    }

    private List<DomContent> charts() {
        List<ClusterStatus> withSamples = view.picture().clusters().stream()
                .filter(cluster -> cluster.part() != ClusterPhase.NOT_BEGUN)
                .filter(cluster -> !view.timeline().samplesOf(cluster.cluster()).isEmpty())
                .toList();
        if (withSamples.isEmpty()) {
            return List.of();
        }
        Set<String> drawn = clustersToChart(withSamples);
        Duration end = view.end();
        TimeAxis axis = TimeAxis.of(end, timestamps().toList());
        List<DomContent> charts = IntStream.range(0, withSamples.size())
                .filter(i -> drawn.contains(withSamples.get(i).cluster()))
                .mapToObj(i -> (DomContent) chart(axis, end, withSamples.get(i), i))
                .toList();
        List<DomContent> all = new ArrayList<>();
        all.add(Legend.keys());
        all.add(div().withClass("grey-charts").with(charts));
        if (drawn.size() < withSamples.size()) {
            String label = say(
                    "page.show-all-charts",
                    "Show the charts of all {1} clusters (only the {0} most relevant are shown)",
                    drawn.size(),
                    withSamples.size());
            all.add(p(a(label).withHref("?charts=all")));
        }
        return all;
    }

    /**
     * Selects the clusters that get a chart. Clusters with problems come first, followed by clusters where the release
     * is in progress. Within each group, the clusters are taken in the order in which the release deploys to them.
     */
    private Set<String> clustersToChart(List<ClusterStatus> withSamples) {
        Set<String> drawn = new TreeSet<>();
        withSamples.stream()
                .sorted(Comparator.comparingInt(ReleaseView::rank))
                .limit(everything ? withSamples.size() : DEFAULT_CHART_LIMIT)
                .forEach(cluster -> drawn.add(cluster.cluster()));
        return drawn;
    }

    private Stream<Duration> timestamps() {
        return Stream.concat(
                view.timeline().samples().values().stream()
                        .flatMap(List::stream)
                        .map(PodSample::at),
                view.timeline().marks().stream().map(Mark::at));
    }

    private ContainerTag<?> chart(TimeAxis axis, Duration end, ClusterStatus cluster, int index) {
        List<Mark> marks = view.timeline().marks().stream()
                .filter(mark -> mark.concerns(cluster.cluster()))
                .toList();
        return new Chart(axis, end, view.timeline().samplesOf(cluster.cluster()), marks)
                .figure(
                        "grey-" + view.id() + "-" + index,
                        say("page.app-in", "{0} in {1}", view.app(), cluster.cluster()));
    }
}
