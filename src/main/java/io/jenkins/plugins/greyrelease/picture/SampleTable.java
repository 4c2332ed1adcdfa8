package io.jenkins.plugins.greyrelease.picture;

import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.runtime.Durations;
import j2html.tags.ContainerTag;
import java.util.List;
import java.util.stream.Stream;

/** The numbers of a chart, for those who cannot or do not want to look at it; the page's script reads them too. */
final class SampleTable {
    private static final List<String> COLUMNS =
            List.of("Time", "New, serving", "New, all", "Old, serving", "Old, all", "Wanted");

    private static final List<String> WITH_REQUESTS =
            Stream.concat(COLUMNS.stream(), Stream.of("Requests to new")).toList();

    private SampleTable() {}

    static ContainerTag<?> of(String title, List<PodSample> samples) {
        boolean routed = RequestBand.isNeeded(samples);
        return details()
                .with(
                        summary("Numbers"),
                        div().withClass("scroll")
                                .attr("tabindex", "0")
                                .attr("role", "region")
                                .attr("aria-label", "Numbers of " + title)
                                .with(DataTable.of(
                                        "numbers",
                                        "Pods of " + title,
                                        routed ? WITH_REQUESTS : COLUMNS,
                                        samples.stream()
                                                .map(sample -> row(sample, routed))
                                                .toList())));
    }

    private static ContainerTag<?> row(PodSample sample, boolean routed) {
        return tr().attr("data-at", Long.toString(sample.at().toMillis()))
                .with(th(Durations.clock(sample.at())).attr("scope", "row"))
                .with(each(
                        List.of(
                                sample.newReady(),
                                sample.newPods(),
                                sample.oldReady(),
                                sample.oldPods(),
                                sample.desired()),
                        number -> td(Integer.toString(number))))
                .with(iff(routed, td(RequestBand.percent(sample))));
    }
}
