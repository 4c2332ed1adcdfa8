package io.jenkins.plugins.greyrelease.jenkins.page;

import static io.jenkins.plugins.greyrelease.runtime.Message.say;
import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalOutcome;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import j2html.tags.ContainerTag;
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
        List<Approval> open = approvals.stream()
                .filter(each -> release.live() && !each.outcome().closed())
                .toList();
        return div().withClass("grey-glance")
                .with(
                        p().withClass("grey-state " + release.tone())
                                .with(
                                        strong(release.title()),
                                        a(release.app()).withHref(link).attr("translate", "no"),
                                        iff(
                                                !release.picture().image().isEmpty(),
                                                span(" ")
                                                        .with(code(release.picture()
                                                                .image()))),
                                        span(progress(release.picture().clusters()))),
                        p().with(each(open, SummaryMarkup::pendingApproval)),
                        each(release.openClusters(), SummaryMarkup::openCluster));
    }

    private static ContainerTag<?> openCluster(String cluster, String instruction) {
        return p().withClass("grey-state tone-warn")
                .with(
                        strong(say("page.cluster-open", "Action needed in {0}", cluster)),
                        span(" " + instruction).attr("translate", "no"));
    }

    private static String progress(List<ClusterStatus> clusters) {
        long done = clusters.stream()
                .filter(each -> each.part() == ClusterPhase.NEW)
                .count();
        return clusters.isEmpty()
                ? ""
                : " – " + say("page.clusters-done", "{0} of {1} clusters updated", done, clusters.size());
    }

    private static ContainerTag<?> pendingApproval(Approval approval) {
        String votes = approval.outcome() instanceof ApprovalOutcome.Open now
                ? say("page.part-of", "{0} of {1}", now.yes(), now.quorum())
                : "";
        List<String> approvers = approval.rules().approvers();
        return div().with(
                        span(
                                approvers.isEmpty()
                                        ? say("page.waits-for-an-approval", "waiting for approval")
                                        : say("page.waits-for-the-approval-of", "waiting for approval from") + " "),
                        span(String.join(", ", approvers)).attr("translate", "no"),
                        span(" (" + votes + "): "),
                        span(approval.message()).attr("translate", "no"));
    }
}
