package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.ul;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.jenkins.approval.PendingApproval;
import io.jenkins.plugins.greyrelease.jenkins.approval.VoteMarkup;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.picture.Svg;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Message;
import j2html.tags.ContainerTag;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A snapshot of a release page's content. The snapshot can be rendered as HTML, or as JSON for the page's script and
 * API clients.
 *
 * @param releases the releases, oldest first
 * @param questions links to the input steps that are waiting for a user
 * @param elsewhere links to running releases that are shown on other pages
 * @param moreExpected whether further releases might still start
 * @param emptyText the text to show if there is no release
 * @param input what the page asks the user
 */
record PageBody(
        List<ReleaseView> releases,
        List<PageLink> questions,
        List<PageLink> elsewhere,
        boolean moreExpected,
        Message emptyText,
        Input input) {

    PageBody {
        releases = List.copyOf(releases);
        questions = List.copyOf(questions);
        elsewhere = List.copyOf(elsewhere);
    }

    /** A page without approvals. */
    PageBody(
            List<ReleaseView> releases,
            List<PageLink> questions,
            List<PageLink> elsewhere,
            boolean moreExpected,
            Message emptyText) {
        this(releases, questions, elsewhere, moreExpected, emptyText, new Input(List.of(), questions));
    }

    /**
     * @param approvals the open approvals, on which users vote in the page
     * @param others the questions that do not belong to these approvals
     */
    record Input(List<PendingApproval> approvals, List<PageLink> others) {
        Input {
            approvals = List.copyOf(approvals);
            others = List.copyOf(others);
        }
    }

    /** Whether further changes to the content are possible. */
    boolean live() {
        return moreExpected || releases.stream().anyMatch(ReleaseView::live);
    }

    /** Renders the whole page: the content, and the surrounding frame that stays in place during a refresh. */
    String page(Viewer viewer) {
        return viewer.reader().page(() -> frame(
                        "state?html=true" + (viewer.allCharts() ? "&charts=all" : ""), live(), content(viewer))
                .render());
    }

    /**
     * Renders the frame around the content. The page's script replaces the content when it polls for updates.
     *
     * @param state the URL to poll, relative to the page
     * @param live whether to poll
     * @param content an element with the ID {@code grey-content}
     */
    static ContainerTag<?> frame(String state, boolean live, ContainerTag<?> content) {
        return div().withClass("grey-page")
                .withId("grey-page")
                .attr("data-state", state)
                .attr("data-live", Boolean.toString(live))
                .with(
                        Svg.patterns(),
                        p().withClass("jenkins-visually-hidden")
                                .withId("grey-announce")
                                .attr("role", "status")
                                .attr("aria-live", "polite"),
                        p().withClass("grey-stale").withId("grey-stale").attr("hidden", ""),
                        div().withId("grey-words")
                                .attr("hidden", "")
                                .with(each(scriptTexts().entrySet(), each -> span(each.getValue())
                                        .attr("data-word", each.getKey()))),
                        content);
    }

    /** The localized messages that the page's script displays. */
    private static Map<String, String> scriptTexts() {
        return new TreeMap<>(Map.of(
                "gone",
                say(
                        "page.this-page-is-not-kept",
                        "This page is no longer updated because you are logged"
                                + " out or the run was deleted. Reload the page."),
                "old",
                say(
                        "page.jenkins-does-not-answer-what",
                        "Jenkins is not responding, and this page may be out of date. Retrying."),
                "done",
                say("page.done", "Done."),
                "refused",
                say("page.jenkins-refused-it-http", "Jenkins rejected the request: HTTP"),
                "forbidden",
                say("page.you-may-not-do-that", "You do not have permission to do this."),
                "unknown",
                say(
                        "page.jenkins-does-not-answer-whether",
                        "Jenkins is not responding, and the command may or may not have been"
                                + " executed. Check this page when it is up to date again.")));
    }

    private ContainerTag<?> content(Viewer viewer) {
        return div().withId("grey-content")
                .with(
                        iff(
                                !input.others().isEmpty(),
                                list(
                                        "grey-questions",
                                        say("page.waiting-for-an-answer", "Waiting for input"),
                                        input.others())),
                        div().withId("grey-approvals")
                                .with(each(unattached(), pending -> new VoteMarkup(pending).onReleasePage())),
                        iff(releases.isEmpty(), p(emptyText.shown()).withClass("grey-muted")))
                .with(each(byUrgency(), release -> ReleaseMarkup.of(release, viewer, approvalsOf(release))))
                .with(iff(
                        !elsewhere.isEmpty(),
                        list(
                                "grey-elsewhere",
                                say(
                                        "page.under-way-in-their-runs",
                                        "Other releases in progress (their builds are still running)"),
                                elsewhere)));
    }

    /** Returns the releases that need a user first and the ended ones last, each newest first. */
    private List<ReleaseView> byUrgency() {
        return releases.stream()
                .sorted(Comparator.comparing((ReleaseView release) -> !needsUser(release))
                        .thenComparing(release -> !release.live())
                        .thenComparing(ReleaseView::startedAt, Comparator.reverseOrder()))
                .toList();
    }

    private boolean needsUser(ReleaseView release) {
        return release.stuck()
                || release.phase() == ReleaseStatus.Phase.PAUSED
                || !release.openClusters().isEmpty()
                || !approvalsOf(release).isEmpty();
    }

    private List<PendingApproval> approvalsOf(ReleaseView release) {
        return input.approvals().stream()
                .filter(pending -> release.awaits(pending.approval()))
                .toList();
    }

    private List<PendingApproval> unattached() {
        return input.approvals().stream()
                .filter(pending -> releases.stream().noneMatch(release -> release.awaits(pending.approval())))
                .toList();
    }

    private static ContainerTag<?> list(String id, String title, List<PageLink> links) {
        return section()
                .withClass(id)
                .attr("aria-labelledby", id + "-title")
                .with(h2(title).withId(id + "-title"), ul().with(each(links, each -> li().with(
                                span(each.words() + " "), a(each.label()).withHref(each.link())))));
    }

    /**
     * Returns the content as JSON.
     *
     * @param viewer the user for whom the HTML is rendered, or null to omit the HTML
     */
    String json(Viewer viewer) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("live", live());
        all.put("questions", questions);
        all.put("releases", releases.stream().map(PageBody::release).toList());
        if (viewer != null) {
            all.put("html", viewer.reader().page(() -> content(viewer).render()));
        }
        return plain(all);
    }

    /** Serializes plain values as JSON. */
    static String plain(Map<String, Object> values) {
        try {
            return ManifestJson.MAPPER.writeValueAsString(values);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the page state as JSON", e);
        }
    }

    private static Map<String, Object> release(ReleaseView view) {
        Map<String, Object> release = new LinkedHashMap<>();
        release.put("id", view.id());
        release.put("release", view.picture().release());
        release.put("app", view.app());
        release.put("namespace", view.picture().namespace());
        release.put("image", view.picture().image());
        release.put("step", view.step());
        release.put("begun", view.startedAt().toString());
        release.put("course", view.phase());
        release.put("title", view.title());
        release.put("state", view.describe().text());
        JsonNode clusters = ManifestJson.MAPPER.valueToTree(view.picture().clusters());
        // message codes are not part of the REST API
        clusters.forEach(each -> ((ObjectNode) each).remove("message"));
        release.put("clusters", clusters);
        return release;
    }

    /** Returns a strong ETag for the content. */
    static String tag(String content) {
        return '"' + Hashes.sha256(content).substring(0, 24) + '"';
    }
}
