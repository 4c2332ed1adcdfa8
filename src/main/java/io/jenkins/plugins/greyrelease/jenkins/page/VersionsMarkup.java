package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.caption;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.tr;

import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.VersionsInService;
import io.jenkins.plugins.greyrelease.jenkins.release.VersionsInService.AppInCluster;
import j2html.tags.ContainerTag;
import j2html.tags.DomContent;

/** Renders a table of which version runs in which cluster. */
final class VersionsMarkup {
    private VersionsMarkup() {}

    /**
     * Renders the table, or an empty string if no version is known.
     *
     * @param job the full name of the job whose page shows the table; links to runs are relative to that page
     */
    static String of(VersionsInService versions, String job, PageReader reader) {
        if (versions.places().isEmpty()) {
            return "";
        }
        return reader.page(() -> section()
                .withClass("grey-page grey-versions")
                .attr("aria-labelledby", "grey-versions-title")
                .with(
                        h2(say("page.versions-in-service", "Deployed versions")).withId("grey-versions-title"),
                        p(say("page.as-the-last-releases-of", "Based on the latest releases of this job.") + " ")
                                .withClass("grey-muted")
                                .with(a(say("page.ask-the-clusters", "Show the live state of the clusters"))
                                        .withHref("grey-fleet/")),
                        div().withClass("grey-scroll")
                                .with(table().withClass("jenkins-table")
                                        .with(
                                                caption(say(
                                                                "page.as-this-job-releases-left",
                                                                "Versions after the latest releases of this job"))
                                                        .withClass("jenkins-visually-hidden"),
                                                ClusterMarkup.head(
                                                        say("page.app", "App"),
                                                        say("page.cluster", "Cluster"),
                                                        say("page.version", "Version"),
                                                        say("page.last-release", "Last release")),
                                                tbody().with(each(
                                                        versions.places(), appInCluster -> row(appInCluster, job))))))
                .render());
    }

    private static ContainerTag<?> row(AppInCluster appInCluster, String job) {
        return tr().with(
                        td(appInCluster.app()).attr("role", "rowheader").attr("translate", "no"),
                        td(appInCluster.cluster() + ", " + appInCluster.namespace())
                                .attr("translate", "no"),
                        td().with(
                                        appInCluster.image().isEmpty()
                                                ? span(say("page.not-known", "unknown"))
                                                : span(code(appInCluster.image()))
                                                        .withClass("grey-nowrap"))
                                .with(span(appInCluster.remark().isEmpty()
                                                ? ""
                                                : " " + appInCluster.message().shown())
                                        .withClass("grey-muted")),
                        td(last(appInCluster, job)));
    }

    /**
     * Returns a link to the run that last released the app to the cluster. If that run was deleted, the link leads to
     * Jenkins' own error page.
     */
    private static DomContent last(AppInCluster appInCluster, String job) {
        String number = appInCluster.run().substring(appInCluster.run().lastIndexOf('#') + 1);
        String day = appInCluster.at().length() < 10
                ? appInCluster.at()
                : appInCluster.at().substring(0, 10);
        return RunNames.job(appInCluster.run()).equals(job)
                ? span(a("#" + number).withHref(number + "/grey-release/"), span(" " + day))
                : span(day);
    }
}
