package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.approval.Approval;
import io.jenkins.plugins.greyrelease.approval.VoteSubject;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.pipeline.spi.BodyResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.BodyRun;
import io.jenkins.plugins.greyrelease.pipeline.spi.BuildResult;
import io.jenkins.plugins.greyrelease.pipeline.spi.Interruption;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepScope;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import io.jenkins.plugins.greyrelease.release.BuildMark;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunReleases;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StopCauses;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalHost;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalNotes;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalNotices;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalRun;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalSummary;
import io.jenkins.plugins.greyrelease.step.approval.ApprovalTickets;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import io.jenkins.plugins.greyrelease.step.approval.VoteSource;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The environment in which one call to a plugin step runs. This base class implements what all hosts share: logging,
 * file access and running the step's block.
 *
 * <p>Methods may be called on any thread. Work that touches the pipeline runs on {@link #pipeline}.
 */
public abstract class StepHost implements StepEnvironment, ApprovalHost {
    private final StepSpec step;
    private final StepContext context;
    private final StepBody body;
    private volatile String logPrefix = "";
    private Throwable lastFailure;
    private ApprovalRun approval;

    /** Creates the host for each call. */
    @FunctionalInterface
    public interface Factory {
        /** @param body the block of the call, or null */
        StepHost create(StepSpec step, StepContext context, StepBody body);
    }

    /** @param body the block of the call, or null */
    protected StepHost(StepSpec step, StepContext context, StepBody body) {
        this.step = step;
        this.context = context;
        this.body = body;
    }

    /**
     * If the step runs in a parallel branch, prefixes its log lines with the app name, because the output of the
     * branches is interleaved.
     */
    final StepHost withLogPrefix(Map<String, Object> arguments) {
        Object app = arguments.get("app");
        logPrefix = app != null && context.scope().marks().inParallel() ? "[" + app + "] " : "";
        return this;
    }

    /** The text that precedes each log line of this step call. */
    protected final String logPrefix() {
        return logPrefix;
    }

    protected final StepSpec step() {
        return step;
    }

    protected final StepContext context() {
        return context;
    }

    /** Whether the call has a block. */
    @Override
    public final boolean hasBlock() {
        return body != null;
    }

    @Override
    public final Optional<EnclosingBatch> batch() {
        return context.scope().batch();
    }

    @Override
    public final Optional<BuildMark> buildMark() {
        return context.scope().marks().worst();
    }

    @Override
    public final Optional<Release> enclosingRelease() {
        return batch().flatMap(batch -> release(batch.release()));
    }

    @Override
    public final RunReleases runReleases(String namespace, String app) {
        return BuildReleases.of(context).seenBy(context, namespace, app);
    }

    /** A serial executor on the thread that runs the pipeline's steps. */
    protected abstract Executor pipeline();

    /** Called before a release step reads any file or cluster. */
    protected void beforeRequest(ReleaseRequest request) {
        // Optional hook.
    }

    /** Called before a release starts, once all arguments are known. */
    protected void beforeRelease(ReleaseSpec spec) {
        // Optional hook.
    }

    /** Called before a task other than a release starts, after its arguments were validated. */
    protected void beforeTask() {
        // Optional hook.
    }

    /** Starts the task. This method is called after {@link #beforeTask}. */
    protected CompletableFuture<StepOutcome> start(TaskRunner work) {
        return work.start();
    }

    /**
     * Called before an approval is requested.
     *
     * @throws io.jenkins.plugins.greyrelease.step.RefusedException if this host does not support these arguments
     */
    protected void beforeApproval(ManualApprovalArgs args) {
        // Optional hook.
    }

    /**
     * Requests an approval.
     *
     * @return completes when the approval is decided or {@link #stopped} is called
     */
    final CompletableFuture<StepOutcome> approve(ManualApprovalArgs args) {
        ApprovalTickets.validate(args, services()).ifPresent(reason -> {
            throw new RefusedException("manualApproval: issue: " + reason);
        });
        beforeApproval(args);
        approval = new ApprovalRun(
                this,
                args,
                ApprovalRun.create(context.id(), args, ballot(), scheduler().now()));
        sendNotification(ApprovalNotices.requested(run(), approval.approval()));
        return approval.start();
    }

    @Override
    public final CompletableFuture<StepOutcome> ask(String message) {
        CompletableFuture<StepOutcome> answer = new CompletableFuture<>();
        pipeline().execute(() -> {
            try {
                Futures.pass(approve(ManualApprovalArgs.from(Map.of("message", message))), answer);
                answer.whenComplete((outcome, failure) -> {
                    if (answer.isCancelled()) {
                        pipeline().execute(() -> stopped("the approval is no longer needed"));
                    }
                });
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** The approval that this call has requested, or null. */
    protected final ApprovalRun approval() {
        return approval;
    }

    /** Withdraws the approval because the run is being stopped. */
    final void stopped(String reason) {
        approval.withdraw(Message.plain(reason));
    }

    /** The release with this id, if it is in progress in this process. */
    protected abstract Optional<Release> release(String id);

    /**
     * Returns what the approvers vote on. If the approval was requested by the check after a batch, a vote applies only
     * to that batch.
     */
    @Override
    public VoteSubject ballot() {
        return ApprovalNotes.ballot(batch());
    }

    @Override
    public void store(Approval record, List<Approval.Note> newNotes) {
        ApprovalNotices.noted(run(), record, newNotes).forEach(this::sendNotification);
        if (record.ballot().ofRelease()) {
            release(record.ballot().release())
                    .ifPresent(release -> release.approval(ApprovalNotes.note(record, newNotes)));
        }
    }

    @Override
    public List<Message> briefing() {
        return ApprovalSummary.of(release(ballot().release()), ballot(), warning(), List.of());
    }

    @Override
    public Optional<Message> warning() {
        return buildMark().map(mark -> mark.warning(enclosingRelease()));
    }

    @Override
    public List<VoteSource> sources(ManualApprovalArgs args) {
        return ApprovalTickets.of(args, this::services, run(), ids(), this);
    }

    /** Called after each run of the block. */
    protected void afterBlock(Map<String, String> environment, BodyResult end) {
        // Optional hook.
    }

    /** Ends the step call after its release or task has ended. */
    protected void ended(StepOutcome outcome) {
        // Optional hook.
    }

    @Override
    public void log(String line) {
        context.log(logPrefix + line);
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        WrittenFile file = new WrittenFile(context, path);
        String advice = file.hasWriter()
                ? ". A rehearsal does not run the command that would create the file. In rehearsal.yaml, add an entry for the readFile step under 'answers', and set its 'output' to the file content"
                : "";
        try {
            return file.read()
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> CompletableFuture.failedFuture(
                            new RefusedException("file '" + path + "' does not exist in the workspace" + advice)));
        } catch (StepFailure unreadable) {
            return CompletableFuture.failedFuture(new RefusedException(unreadable.getMessage()));
        }
    }

    @Override
    public CompletableFuture<Void> writeFile(String path, String text) {
        context.build().workspace().write(context.path(path), text);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<ConfigFiles> readConfig(String path) {
        String file = context.path(path);
        new WrittenFile(context, path).assumeUnchanged();
        Map<String, byte[]> files = context.build().workspace().files(file, ConfigFiles.MAX_BYTES + 1);
        if (files.isEmpty() && !context.build().workspace().exists(file)) {
            return CompletableFuture.failedFuture(
                    new RefusedException("file or directory '" + path + "' does not exist in the workspace"));
        }
        try {
            return CompletableFuture.completedFuture(ConfigFiles.of(path, files));
        } catch (ManifestException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public final CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        pipeline().execute(() -> {
            if (!verdict.isCancelled()) {
                run(environment, label, verdict);
            }
        });
        return verdict;
    }

    private void run(Map<String, String> environment, String label, CompletableFuture<Verdict> verdict) {
        StepScope scope = context.scope().with(environment);
        StepScope inside = EnclosingBatch.of(environment).map(scope::checking).orElse(scope);
        BodyRun run = context.run(body, inside, label, end -> {
            if (!verdict.isCancelled()) {
                afterBlock(environment, end);
                verdict.complete(verdict(
                        end, inside == scope ? Optional.empty() : inside.marks().worst()));
            }
        });
        verdict.whenComplete((answer, failure) -> {
            if (verdict.isCancelled()) {
                pipeline()
                        .execute(() -> run.cancel(new Interruption(BuildResult.ABORTED, StopCauses.CHECK_NOT_NEEDED)));
            }
        });
    }

    private Verdict verdict(BodyResult end, Optional<BuildMark> mark) {
        if (end.failure().isEmpty() && mark.isPresent()) {
            return new Verdict.Marked(mark.get());
        }
        if (end.failure().isEmpty()) {
            return end.tally().proves()
                    ? new Verdict.Passed()
                    : new Verdict.Unchecked("the release step's block contains no step that performs a check");
        }
        lastFailure = end.failure().get();
        String reason = Causes.describe(lastFailure);
        return end.aborted() ? new Verdict.Aborted(reason) : new Verdict.Rejected(reason);
    }

    /**
     * Returns the last exception that the block threw. As in Jenkins, the step rethrows this exception after the
     * release has ended.
     */
    final Optional<Throwable> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }
}
