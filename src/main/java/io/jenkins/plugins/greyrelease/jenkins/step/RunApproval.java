package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.model.Run;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsAction;
import io.jenkins.plugins.greyrelease.jenkins.approval.JenkinsPeople;
import io.jenkins.plugins.greyrelease.jenkins.approval.OpenApprovals;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.jenkins.release.StepTasks;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalNotes;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalNotices;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalRun;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jenkinsci.plugins.workflow.graph.FlowNode;
import org.jenkinsci.plugins.workflow.steps.StepContext;

/**
 * What a step asks people, from the first question to the decision. The record is stored with the run; after a restart
 * the step makes this again and goes on from the record. Methods may block.
 */
final class RunApproval {
    private final Run<?, ?> run;
    private final JenkinsPeople people;
    private final JenkinsApprovalHost host;
    private final ApprovalRun approval;

    private RunApproval(Run<?, ?> run, JenkinsPeople people, JenkinsApprovalHost host, ApprovalRun approval) {
        this.run = run;
        this.people = people;
        this.host = host;
        this.approval = approval;
    }

    /** The id of what a step asks. */
    static String id(StepContext context) throws IOException, InterruptedException {
        return "Approval" + context.get(FlowNode.class).getId();
    }

    /**
     * Stores the record before anybody is asked.
     *
     * @param shown the summary for voters from before a restart; null: unknown
     * @param keeper stores the summary for voters
     */
    static RunApproval of(
            StepContext context,
            String id,
            ManualApprovalArgs args,
            List<Message> shown,
            Consumer<List<Message>> keeper)
            throws IOException, InterruptedException {
        Run<?, ?> run = context.get(Run.class);
        Approval record = record(context, run, id, args);
        JenkinsPeople people = new JenkinsPeople(run, record.ballot());
        JenkinsApprovalHost host = new JenkinsApprovalHost(context, run, people, record, shown, keeper);
        ApprovalRun approval = new ApprovalRun(host, args, record);
        host.votes(approval);
        return new RunApproval(run, people, host, approval);
    }

    private static Approval record(StepContext context, Run<?, ?> run, String id, ManualApprovalArgs args)
            throws IOException, InterruptedException {
        Optional<Approval> kept = ApprovalsAction.kept(run, id);
        if (kept.isPresent()) {
            return kept.get();
        }
        Approval begins = ApprovalRun.begin(
                id,
                args,
                ApprovalNotes.ballot(ReleaseBlocks.around(context)),
                ReleaseManager.get().scheduler().now());
        ApprovalsAction.keep(run, begins);
        return begins;
    }

    /** Asks, or goes on after a restart. */
    CompletableFuture<StepOutcome> start() {
        Approval record = approval.approval();
        OpenApprovals.get().add(run::getExternalizableId, record.id(), new OpenApprovals.Open(approval, people));
        if (!record.outcome().closed()) {
            host.showSoon(approval.inShort());
            ReleaseManager.get().news().hear(ApprovalNotices.asked(StepTasks.ref(run), record));
        }
        return approval.start()
                .whenComplete((outcome, broken) -> OpenApprovals.get().remove(run.getExternalizableId(), record.id()));
    }

    /** Takes the question back. */
    void withdraw(Message why) {
        approval.withdraw(why);
    }

    /** How it stands. */
    String words() {
        return approval.approval().words();
    }
}
