package io.jenkins.plugins.greyrelease.jenkins.progress;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.code;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h3;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.ul;

import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Renders the results of a release's gates, newest first. */
final class GatesMarkup {
    private static final int MAX_EXPANDED_RESULTS = 5;

    private final ReleaseProgress progress;

    GatesMarkup(ReleaseProgress progress) {
        this.progress = progress;
    }

    DomContent content() {
        List<GateResult> results = new ArrayList<>(progress.gates());
        Collections.reverse(results);
        int newest = Math.min(MAX_EXPANDED_RESULTS, results.size());
        return div(h3(say("page.gates", "Gate results")), results(results.subList(0, newest)))
                .withClass("grey-block")
                .with(iff(
                        newest < results.size(),
                        details(
                                summary(say("page.more-rows", "Show {0} more", results.size() - newest)),
                                results(results.subList(newest, results.size())))));
    }

    private DomContent results(List<GateResult> results) {
        return ul().withClass("grey-gates").with(each(results, this::result));
    }

    private DomContent result(GateResult result) {
        GateResult.Gate gate = result.gate();
        // A gate that was measuring when Jenkins was killed may never report its end.
        GateResult.State state = result.state() == GateResult.State.MEASURING && !progress.live()
                ? GateResult.State.STOPPED
                : result.state();
        String clusters = FiguresMarkup.names(gate.clusters());
        String place = progress.isGroup() ? say("page.app-in", "{0} in {1}", gate.app(), clusters) : clusters;
        return li(
                        verdict(state),
                        div(
                                code(gate.step()),
                                span(" " + gate.subject().shown()),
                                span(" " + say("page.gate-place", "batch {0}, {1}", gate.batch(), place))
                                        .withClass("grey-note")),
                        figure(say("page.gate-new", "New version"), result.newVersion()),
                        figure(say("page.gate-old", "Old version"), result.oldVersion()),
                        iff(!result.reason().isEmpty(), p(result.reason()).withClass("grey-note")))
                .attr("translate", "no");
    }

    private static DomContent figure(String version, Message measured) {
        return div(span(version + " ").withClass("grey-note"), span(measured.isEmpty() ? "–" : measured.shown()));
    }

    private static DomContent verdict(GateResult.State state) {
        return switch (state) {
            case MEASURING -> badge("tone-batch", say("page.gate-measuring", "Measuring"));
            case PASSED -> badge("tone-good", say("page.gate-passed", "Passed"));
            case INCONCLUSIVE -> badge("tone-warn", say("page.gate-inconclusive", "Inconclusive"));
            case FAILED -> badge("tone-bad", say("page.gate-failed", "Failed"));
            case STOPPED -> badge("tone-note", say("page.stopped", "Stopped"));
        };
    }

    private static DomContent badge(String tone, String text) {
        return span(text + " ").withClass("grey-badge " + tone);
    }
}
