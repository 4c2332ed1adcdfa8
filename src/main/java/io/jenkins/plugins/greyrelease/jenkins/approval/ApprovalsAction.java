package io.jenkins.plugins.greyrelease.jenkins.approval;

import hudson.model.Run;
import hudson.model.User;
import hudson.security.csrf.CrumbIssuer;
import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.ApprovalJson;
import io.jenkins.plugins.greyrelease.approval.Vote;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyPermissions;
import io.jenkins.plugins.greyrelease.jenkins.progress.ReleaseProgress;
import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.jenkins.reader.PageReader;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.jenkins.release.StepTasks;
import io.jenkins.plugins.greyrelease.picture.ReleaseTimeline;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.runtime.Message;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import jenkins.model.Jenkins;
import jenkins.model.RunAction2;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.Stapler;
import org.kohsuke.stapler.StaplerProxy;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.StaplerResponse2;
import org.kohsuke.stapler.verb.POST;

/**
 * The "Approvals" action of a run. It stores the approval records with the run, and shows them on the build page, on a
 * separate page and as JSON. Thread-safe.
 */
public class ApprovalsAction implements RunAction2, StaplerProxy {
    /**
     * The approvals by id. Each approval is stored as a JSON string, because Jenkins cannot serialize Java records. The
     * map is replaced instead of modified, because another thread may be iterating over it to save the run.
     */
    private volatile Map<String, String> records = new LinkedHashMap<>();

    private transient Run<?, ?> run;

    ApprovalsAction(Run<?, ?> run) {
        this.run = run;
    }

    /** The stored record of one approval. */
    public static Optional<Approval> kept(Run<?, ?> run, String id) {
        return Optional.ofNullable(run.getAction(ApprovalsAction.class)).flatMap(action -> action.record(id));
    }

    /** All records of a run, oldest first. */
    public static List<Approval> kept(Run<?, ?> run) {
        ApprovalsAction action = run.getAction(ApprovalsAction.class);
        return action == null ? List.of() : action.approvals();
    }

    /** Stores an approval record with the run. The record is on disk when this method returns. */
    public static void keep(Run<?, ?> run, Approval approval) throws IOException {
        synchronized (ApprovalsAction.class) {
            if (run.getAction(ApprovalsAction.class) == null) {
                run.addAction(new ApprovalsAction(run));
            }
        }
        run.getAction(ApprovalsAction.class).put(approval);
        run.save();
    }

    private synchronized void put(Approval approval) {
        Map<String, String> changed = new LinkedHashMap<>(records);
        changed.put(approval.id(), ApprovalJson.write(approval));
        records = changed;
    }

    private Optional<Approval> record(String id) {
        return Optional.ofNullable(records.get(id)).map(ApprovalJson::read);
    }

    private List<Approval> approvals() {
        return records.values().stream().map(ApprovalJson::read).toList();
    }

    @Override
    public void onAttached(Run<?, ?> attached) {
        run = attached;
    }

    @Override
    public void onLoad(Run<?, ?> loaded) {
        run = loaded;
    }

    /** The run, for the page layout. */
    public Run<?, ?> getRun() {
        return run;
    }

    @Override
    public String getIconFileName() {
        return run.getParent().hasPermission(GreyPermissions.VIEW) ? "symbol-grey-approval plugin-grey-release" : null;
    }

    @Override
    public String getDisplayName() {
        return Language.current().say("page.approvals", "Approvals");
    }

    @Override
    public String getUrlName() {
        return "grey-approvals";
    }

    /** Checks the permission for everything below this URL. */
    @Override
    public Object getTarget() {
        run.getParent().checkPermission(GreyPermissions.VIEW);
        return this;
    }

    /** The summary for the build page; empty without the view permission. */
    public String summary() {
        return run.getParent().hasPermission(GreyPermissions.VIEW)
                ? new ApprovalsMarkup(PageReader.current()).summary(approvals(), getUrlName() + "/")
                : "";
    }

    /** The page's content. */
    public String markup() {
        return new ApprovalsMarkup(PageReader.current()).page(approvals(), pending(run), this::release);
    }

    private Optional<ReleaseProgress> release(Approval approval) {
        for (ManagedRelease managed : ReleaseManager.get().of(run)) {
            ReleaseTimeline timeline = managed.history().recording();
            Optional<ReleaseStatus> status = timeline.last()
                    .filter(last -> approval.ballot().ofRelease()
                            && last.release().equals(approval.ballot().release()));
            if (status.isPresent() && managed.outcome().isEmpty()) {
                return Optional.of(ReleaseProgress.of(
                        timeline, status.get(), managed.history().now(), true, managed.step()));
            }
        }
        return Optional.empty();
    }

    /** Returns the approvals that a run is waiting for, as the user of the current request sees them. */
    public static List<PendingApproval> pending(Run<?, ?> run) {
        return kept(run).stream()
                .filter(approval -> !approval.outcome().closed())
                .flatMap(approval -> OpenApprovals.get().find(run.getExternalizableId(), approval.id()).stream())
                .filter(open -> !open.run().approval().outcome().closed())
                .map(open -> pending(run, open))
                .toList();
    }

    private static PendingApproval pending(Run<?, ?> run, OpenApprovals.Open open) {
        Approval approval = open.run().approval();
        Vote yes = vote(open, true, "yes");
        List<Message> briefing = new ArrayList<>();
        approval.extraVoteReason(open.directory()).ifPresent(briefing::add);
        briefing.addAll(open.run().briefing());
        return new PendingApproval(
                approval,
                briefing,
                PendingApproval.voters(approval, open.directory()),
                approval.objectionMessage(yes, open.directory()),
                voteForm(run),
                yes.at());
    }

    private static PendingApproval.Form voteForm(Run<?, ?> run) {
        StaplerRequest2 request = Stapler.getCurrentRequest2();
        CrumbIssuer issuer = Jenkins.get().getCrumbIssuer();
        // Use the URL that contains this run's number. Approval ids repeat across runs, so a form that posts to a
        // lastBuild URL could approve a newer run.
        return new PendingApproval.Form(
                request.getContextPath() + "/" + StepTasks.path(run) + "grey-approvals/vote",
                issuer == null ? "" : issuer.getCrumbRequestField(),
                issuer == null ? "" : issuer.getCrumb(request));
    }

    private List<Message> briefing(Approval approval) {
        return OpenApprovals.get()
                .find(run.getExternalizableId(), approval.id())
                .map(open -> open.run().briefing())
                .orElse(List.of());
    }

    /** The records, as JSON. */
    public void doJson(StaplerResponse2 response) throws IOException {
        send(
                response,
                HttpServletResponse.SC_OK,
                "application/json",
                ApprovalsMarkup.json(approvals(), this::briefing));
    }

    /**
     * Receives a vote, and responds with an error if the vote cannot be counted.
     *
     * @param approval the id of the approval
     * @param vote {@code yes} or {@code no}
     * @param comment optional
     */
    @POST
    public void doVote(
            StaplerRequest2 request,
            StaplerResponse2 response,
            @QueryParameter String approval,
            @QueryParameter String vote,
            @QueryParameter String comment)
            throws IOException {
        String trimmedComment = comment == null ? "" : comment.strip();
        if (trimmedComment.length() > Vote.MAX_COMMENT_LENGTH) {
            text(
                    response,
                    HttpServletResponse.SC_BAD_REQUEST,
                    "comment: has " + trimmedComment.length() + " characters, but the limit is "
                            + Vote.MAX_COMMENT_LENGTH
                            + ". Your vote was not recorded. Shorten the comment, or link to the full text");
            return;
        }
        Optional<OpenApprovals.Open> open = OpenApprovals.get().find(run.getExternalizableId(), approval);
        if (!"yes".equals(vote) && !"no".equals(vote)) {
            text(response, HttpServletResponse.SC_BAD_REQUEST, "vote: '" + vote + "': must be 'yes' or 'no'");
            return;
        }
        if (open.isEmpty()
                && run.isBuilding()
                && record(approval).filter(each -> !each.outcome().closed()).isPresent()) {
            text(
                    response,
                    HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                    "approval '" + approval + "' is being reloaded after a Jenkins restart. Vote again in a moment");
            return;
        }
        if (open.isEmpty()) {
            text(
                    response,
                    HttpServletResponse.SC_CONFLICT,
                    "approval '" + approval + "' does not exist or is no longer open");
            return;
        }
        Optional<String> objection = objection(open.get(), "yes".equals(vote), trimmedComment);
        if (objection.isPresent()) {
            text(response, HttpServletResponse.SC_FORBIDDEN, "your vote does not count: " + objection.get());
            return;
        }
        String noted = open.get()
                .run()
                .vote(vote(open.get(), "yes".equals(vote), trimmedComment))
                .text();
        if (Boolean.parseBoolean(request.getParameter(VoteMarkup.BACK_TO_RELEASE))) {
            response.sendRedirect("../grey-release/");
        } else if (request.getHeader("Authorization") != null) {
            text(response, HttpServletResponse.SC_OK, noted);
        } else {
            response.sendRedirect(".");
        }
    }

    private static Optional<String> objection(OpenApprovals.Open open, boolean yes, String comment) {
        return open.run().approval().objection(vote(open, yes, comment), open.directory());
    }

    private static Vote vote(OpenApprovals.Open open, boolean yes, String comment) {
        User user = User.current();
        return new Vote(
                user == null ? "anonymous" : user.getId(),
                yes,
                ReleaseManager.get().scheduler().now(),
                comment,
                VoteOrigin.current(),
                open.run().approval().ballot());
    }

    private static void text(StaplerResponse2 response, int status, String text) throws IOException {
        send(response, status, "text/plain", text + "\n");
    }

    private static void send(StaplerResponse2 response, int status, String type, String text) throws IOException {
        response.setStatus(status);
        response.setContentType(type + ";charset=UTF-8");
        response.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }
}
