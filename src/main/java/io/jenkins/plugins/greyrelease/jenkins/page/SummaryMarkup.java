package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalOutcome;
import io.jenkins.plugins.greyrelease.jenkins.progress.FiguresMarkup;
import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import j2html.tags.ContainerTag;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders a two-line summary of a release for the pages of the run and the job. The summary shows the version, the
 * progress and who still has to approve.
 */
final class SummaryMarkup {
    private SummaryMarkup() {}

    /**
     * Renders the summary.
     *
     * @param link the URL of the release's detail page
     * @param approvals the approvals of the release's run
     */
    static ContainerTag<?> of(ReleaseView release, String link, List<Approval> approvals) {
        // An approval outside any release can also hold up the run.
        List<Approval> open = approvals.stream()
                .filter(each -> release.awaits(each)
                        || release.live()
                                && !each.outcome().closed()
                                && !each.ballot().ofRelease())
                .toList();
        ReleaseProgress progress = release.progress();
        FiguresMarkup figures = new FiguresMarkup(progress);
        List<String> details = new ArrayList<>(figures.briefFigures());
        if (progress.isKnown() && !release.picture().clusters().isEmpty()) {
            details.add(clustersDone(release.picture().clusters()));
        } else if (!release.describe().isEmpty()) {
            details.add(release.describe().shown().lines().findFirst().orElse(""));
        }
        return div().withClass("grey-glance")
                .with(
                        p().withClass("grey-state " + release.tone())
                                .with(
                                        strong(release.title()),
                                        span(" "),
                                        a(release.app()).withHref(link).attr("translate", "no"),
                                        span(" "),
                                        progress.isKnown()
                                                ? figures.briefVersions()
                                                : code(release.picture().image()),
                                        span(" " + String.join(" · ", details))
                                                .withClass("grey-note")
                                                .attr("translate", "no")),
                        p().with(each(open, approval -> pendingApproval(approval, link + "../grey-approvals/"))),
                        each(release.openClusters(), SummaryMarkup::openCluster));
    }

    private static ContainerTag<?> openCluster(String cluster, String instruction) {
        return p().withClass("grey-state tone-warn")
                .with(
                        strong(say("page.cluster-open", "Action needed in {0}", cluster)),
                        span(" " + instruction).attr("translate", "no"));
    }

    private static String clustersDone(List<ClusterStatus> clusters) {
        long done = clusters.stream()
                .filter(each -> each.part() == ClusterPhase.NEW)
                .count();
        return say("page.clusters-finished", "finished in {0} of {1} clusters", done, clusters.size());
    }

    private static ContainerTag<?> pendingApproval(Approval approval, String link) {
        String votes = approval.outcome() instanceof ApprovalOutcome.Open now
                ? say("page.part-of", "{0} of {1}", now.yes(), now.quorum())
                : "";
        List<String> approvers = approval.rules().approvers();
        return span().withClass("grey-line")
                .with(
                        span(
                                approvers.isEmpty()
                                        ? say("page.waits-for-an-approval", "waiting for approval")
                                        : say("page.waits-for-the-approval-of", "waiting for approval from") + " "),
                        span(String.join(", ", approvers)).attr("translate", "no"),
                        span(" (" + votes + "): "),
                        a(approval.message()).withHref(link).attr("translate", "no"));
    }
}
