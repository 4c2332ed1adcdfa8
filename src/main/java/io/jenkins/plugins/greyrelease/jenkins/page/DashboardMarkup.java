package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.caption;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.li;
import static j2html.TagCreator.nav;
import static j2html.TagCreator.ol;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.text;
import static j2html.TagCreator.thead;

import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;
import java.util.Collection;
import java.util.stream.Stream;

/** Renders the parts that the pages of the dashboard share. */
final class DashboardMarkup {
    /** The tabs. Their URLs are relative to a top-level page, or to the page of a job. */
    enum Tab {
        IN_PROGRESS("../grey-releases/"),
        VERSIONS("../grey-fleet/"),
        HISTORY("../grey-fleet/?view=" + DashboardQuery.HISTORY),
        WITHOUT_RUN("../grey-releases/?view=" + DashboardQuery.WITHOUT_RUN);

        private final String url;

        Tab(String url) {
            this.url = url;
        }

        String url() {
            return url;
        }

        private String label() {
            return switch (this) {
                case IN_PROGRESS -> say("dashboard.in-progress", "In progress");
                case VERSIONS -> say("dashboard.versions", "Versions");
                case HISTORY -> say("page.history", "History");
                case WITHOUT_RUN -> say("page.releases-without-a-run", "Releases without a run");
            };
        }
    }

    private DashboardMarkup() {}

    static String title() {
        return Language.current().say("dashboard.title", "Release dashboard");
    }

    static DomContent tabs(Collection<Tab> tabs, Tab active) {
        return nav().withClass("tabBarFrame grey-tabs")
                .with(div().withClass("tabBar").with(tabs.stream().map(tab -> div().withClass(
                                tab == active ? "tab active" : "tab")
                        .with(a(tab.label()).withHref(tab.url()).condAttr(tab == active, "aria-current", "page")))));
    }

    /** Renders the text that takes the place of an empty list. */
    static ContainerTag<?> note(String text) {
        return div().withClass("grey-empty").with(p(text));
    }

    static DomContent badge(String tone, String label) {
        return span(label).withClass("grey-badge " + tone);
    }

    /** Renders a name, which must not be translated. */
    static ContainerTag<?> name(String name) {
        return span(name).attr("translate", "no");
    }

    /** Renders an image on one line, without its registry and digest. The tooltip has the full reference. */
    static DomContent image(String image) {
        String label = ImageRef.parse(image)
                .map(ref -> ref.repository().substring(ref.repository().lastIndexOf('/') + 1) + ":" + version(image))
                .orElse(image);
        return code(label).withClass("grey-image").attr("title", image);
    }

    /** Returns the tag of an image, or the start of its digest if it has no tag. */
    static String version(String image) {
        return ImageRef.parse(image)
                .map(ref -> ref.tag()
                        .or(() -> ref.digest().map(digest -> digest.toString().replaceFirst("(:.{12}).*", "$1")))
                        .orElse("latest"))
                .orElse(image);
    }

    /** Renders a table that scrolls sideways if it is wider than the page. */
    static DomContent scrollingTable(String style, String title, DomContent head, Stream<DomContent> rows) {
        return div().withClass("grey-table " + style)
                .attr("tabindex", "0")
                .attr("role", "region")
                .attr("aria-label", title)
                .with(table(caption(title).withClass("jenkins-visually-hidden"), thead(head), tbody().with(rows)));
    }

    /** Explains how to add the first cluster. */
    static DomContent noClusters(boolean mayConfigure) {
        return section()
                .withClass("grey-empty grey-setup")
                .with(
                        h2(say("dashboard.no-clusters", "No cluster is configured")),
                        p(
                                mayConfigure
                                        ? say("dashboard.add-intro", "To release apps, add a Kubernetes cluster:")
                                        : say(
                                                "dashboard.ask-admin",
                                                "Ask a Jenkins administrator to add a Kubernetes cluster:")),
                        ol(
                                li(
                                        say(
                                                "dashboard.add-credentials",
                                                "Store the kubeconfig of the cluster as a Secret file under Manage Jenkins › Credentials.")),
                                li(say(
                                        "dashboard.add-entry",
                                        "Open Manage Jenkins › System › Grey Release, and click Add cluster.")),
                                li(
                                        say(
                                                "dashboard.add-test",
                                                "Enter a name and the kubeconfig context, select the credentials, click Test connection, and save."))),
                        p(
                                text(say(
                                                "dashboard.add-as-code",
                                                "With Configuration as Code, list the clusters under this key:")
                                        + " "),
                                code("unclassified.greyRelease.clusters")),
                        iff(
                                mayConfigure,
                                a(say("dashboard.add-cluster", "Add a cluster"))
                                        .withClass("jenkins-button jenkins-button--primary")
                                        .withHref("../manage/configure#grey-release")));
    }
}
