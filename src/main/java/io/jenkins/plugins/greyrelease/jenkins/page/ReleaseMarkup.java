package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.code;
import static j2html.TagCreator.dd;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.form;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.input;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;

import io.jenkins.plugins.greyrelease.jenkins.approval.PendingApproval;
import io.jenkins.plugins.greyrelease.jenkins.approval.VoteMarkup;
import io.jenkins.plugins.greyrelease.jenkins.progress.EvidenceMarkup;
import io.jenkins.plugins.greyrelease.jenkins.progress.FiguresMarkup;
import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import j2html.TagCreator;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.List;

/**
 * Renders one release as a page section. The section works without JavaScript, which is needed only for automatic
 * refresh.
 */
final class ReleaseMarkup {
    private final ReleaseView view;
    private final Viewer viewer;

    private ReleaseMarkup(ReleaseView view, Viewer viewer) {
        this.view = view;
        this.viewer = viewer;
    }

    /** Renders the section. Equal views produce equal markup. */
    static ContainerTag<?> of(ReleaseView view, Viewer viewer) {
        return of(view, viewer, List.of());
    }

    /** @param approvals the open approvals of this release */
    static ContainerTag<?> of(ReleaseView view, Viewer viewer, List<PendingApproval> approvals) {
        return new ReleaseMarkup(view, viewer).section(approvals);
    }

    private ContainerTag<?> section(List<PendingApproval> approvals) {
        ReleaseProgress progress = view.progress();
        String id = "grey-" + view.id();
        return TagCreator.section()
                .withClass("grey-release")
                .withId(id)
                .attr("aria-labelledby", id + "-title")
                .attr("data-headline", headline())
                .with(
                        h2().withId(id + "-title")
                                .attr("tabindex", "-1")
                                .with(
                                        span(view.app()).attr("translate", "no"),
                                        iff(
                                                !view.picture().release().isEmpty(),
                                                span(" " + view.picture().release())
                                                        .withClass("grey-muted"))),
                        state(),
                        progress.isKnown() ? new FiguresMarkup(progress).tiles(viewer.reader()) : dl(),
                        div().with(each(approvals, pending -> new VoteMarkup(pending).onReleasePage())),
                        div(controls()),
                        progress.isKnown() ? EvidenceMarkup.of(progress) : div(),
                        facts(progress.isKnown()),
                        new ClusterMarkup(view, viewer.allCharts()).content(),
                        new EventMarkup(view, viewer.reader().zone()).content());
    }

    private String headline() {
        return view.describe().isEmpty()
                ? say("page.headline-short", "{0}: {1}", view.app(), view.title())
                : say("page.headline", "{0}: {1}. {2}", view.app(), view.title(), view.describe());
    }

    private ContainerTag<?> state() {
        // The title already says this.
        boolean isRedundant =
                view.describe().isEmpty() || view.describe().code().equals("status.in-progress");
        return p().withClass("grey-state " + view.tone())
                .with(
                        TagCreator.strong(view.title()),
                        iff(!isRedundant, span(" " + view.describe().shown()).withClass("grey-words")));
    }

    private DomContent controls() {
        List<ReleaseControl> controls = viewer.controllable().contains(view.id()) ? ReleaseControl.of(view) : List.of();
        return iff(
                !controls.isEmpty(),
                // Without no-json, Jenkins adds a field that a refresh removes, and then reports an error on submit.
                form().withClass("grey-controls no-json")
                        .withMethod("post")
                        .withAction("command")
                        .attr("aria-label", say("page.steer", "Controls for the release of {0}", view.name()))
                        .with(
                                input().withType("hidden").withName("release").withValue(view.id()),
                                iff(
                                        !viewer.crumbField().isEmpty(),
                                        input().withType("hidden")
                                                .withName(viewer.crumbField())
                                                .withValue(viewer.crumb())))
                        .with(each(controls, ReleaseMarkup::button)));
    }

    /** Renders a command button. Without JavaScript, the confirmation is shown on a separate page. */
    private static ContainerTag<?> button(ReleaseControl control) {
        ContainerTag<?> button = TagCreator.button(control.label())
                .withType("submit")
                .withClass("jenkins-button" + (control.destructive() ? " jenkins-!-destructive-color" : ""))
                .withName("command")
                .withValue(control.value());
        return control.question().isEmpty()
                ? button
                : button.attr("data-question", control.question())
                        .attr("data-destructive", Boolean.toString(control.destructive()))
                        .attr("formaction", "confirm")
                        .attr("formmethod", "get");
    }

    private ContainerTag<?> facts(boolean hasVersions) {
        return dl().withClass("grey-facts")
                .with(
                        iff(
                                !hasVersions && !view.picture().image().isEmpty(),
                                fact(
                                        say("page.version", "Version"),
                                        code(view.picture().image()))),
                        fact(
                                say("page.namespace", "Namespace"),
                                code(view.picture().namespace())),
                        fact(say("page.step", "Step"), code(view.step())),
                        iff(view.run() != null, fact(say("page.run", "Run"), run())),
                        fact(say("page.began", "Started"), viewer.reader().moment(view.startedAt())),
                        iff(
                                !view.live() && !view.timeline().length().isZero(),
                                fact(
                                        say("page.took", "Duration"),
                                        span(Durations.describe(view.timeline().length())))));
    }

    private DomContent run() {
        return view.run() == null
                ? span()
                : TagCreator.a(view.run().label()).withHref(view.run().link());
    }

    private static DomContent fact(String name, DomContent value) {
        return div(dt(name), dd(value));
    }
}
