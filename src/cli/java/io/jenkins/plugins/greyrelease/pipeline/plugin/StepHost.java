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
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The surroundings of one call of a grey step in a pipeline, as far as they are the same everywhere: the log, the files
 * and the block.
 *
 * <p>Threads: what concerns the pipeline is done by {@link #pipeline}; calls come from any thread.
 */
public abstract class StepHost implements StepEnvironment, ApprovalHost {
    private final StepSpec step;
    private final StepContext context;
    private final StepBody body;
    private Throwable lastFailure;
    private ApprovalRun approval;

    /** Makes the surroundings of each call. */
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

    /** The step that is called. */
    protected final StepSpec step() {
        return step;
    }

    /** The call. */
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
    public final Optional<Release> surrounding() {
        return batch().flatMap(batch -> release(batch.release()));
    }

    @Override
    public final RunReleases runReleases(String namespace, String app) {
        return BuildReleases.of(context).seenBy(context, namespace, app);
    }

    /** Runs what concerns the pipeline, one after the other, where its steps run. */
    protected abstract Executor pipeline();

    /** About to release, with all arguments known. */
    protected void releases(ReleaseSpec spec) {
        // only some hosts have anything to say to it
    }

    /** About to do something that is no release, with good arguments. */
    protected void begins() {
        // as above
    }

    /** Does it, after {@link #begins}. */
    protected CompletableFuture<StepOutcome> start(TaskRunner work) {
        return work.start();
    }

    /**
     * About to ask people.
     *
     * @throws io.jenkins.plugins.greyrelease.step.RefusedException if it cannot ask like that
     */
    protected void approves(ManualApprovalArgs args) {
        // as above
    }

    /**
     * Asks people.
     *
     * @return ends when it is decided, or {@link #stopped} says that the run stops
     */
    final CompletableFuture<StepOutcome> approve(ManualApprovalArgs args) {
        ApprovalTickets.objection(args, services()).ifPresent(why -> {
            throw new RefusedException("manualApproval: issue: " + why);
        });
        approves(args);
        approval = new ApprovalRun(
                this,
                args,
                ApprovalRun.begin(context.id(), args, ballot(), scheduler().now()));
        tell(ApprovalNotices.asked(run(), approval.approval()));
        return approval.start();
    }

    @Override
    public final CompletableFuture<StepOutcome> ask(String message) {
        CompletableFuture<StepOutcome> answer = new CompletableFuture<>();
        pipeline().execute(() -> {
            try {
                Futures.pass(approve(ManualApprovalArgs.from(Map.of("message", message))), answer);
                answer.whenComplete((said, broken) -> {
                    if (answer.isCancelled()) {
                        pipeline().execute(() -> stopped("nobody waits for the answer"));
                    }
                });
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    /** The approval that this call asks for; null: it does not. */
    protected final ApprovalRun approval() {
        return approval;
    }

    /** The run stops. */
    final void stopped(String why) {
        approval.withdraw(Message.plain(why));
    }

    /** The release of this id, while it is under way in this process. */
    protected abstract Optional<Release> release(String id);

    /** A vote is bound to the batch whose check asks for it. */
    @Override
    public VoteSubject ballot() {
        return ApprovalNotes.ballot(batch());
    }

    @Override
    public void kept(Approval record, List<Approval.Note> news) {
        ApprovalNotices.noted(run(), record, news).forEach(this::tell);
        if (record.ballot().ofRelease()) {
            release(record.ballot().release()).ifPresent(release -> release.approval(ApprovalNotes.note(record, news)));
        }
    }

    @Override
    public List<Message> briefing() {
        return ApprovalSummary.of(release(ballot().release()), ballot(), warning(), List.of());
    }

    @Override
    public Optional<Message> warning() {
        return buildMark().map(mark -> mark.warning(surrounding()));
    }

    @Override
    public List<VoteSource> sources(ManualApprovalArgs args) {
        return ApprovalTickets.of(args, this::services, run(), ids(), this);
    }

    /** A run of the block ended. */
    protected void ran(Map<String, String> environment, BodyResult end) {
        // as above
    }

    /** Ends the step call after its release or task has ended. */
    protected void ended(StepOutcome outcome) {
        // as above
    }

    @Override
    public void log(String line) {
        context.log(line);
    }

    @Override
    public CompletableFuture<String> readFile(String path) {
        WrittenFile file = new WrittenFile(context, path);
        String advice = file.hasWriter()
                ? "; a rehearsal does not run the command that writes it. Give its content in rehearsal.yaml, as the"
                        + " output of an answer for the step readFile"
                : "";
        try {
            return file.read()
                    .map(CompletableFuture::completedFuture)
                    .orElseGet(() -> CompletableFuture.failedFuture(
                            new RefusedException("there is no file '" + path + "' in the workspace" + advice)));
        } catch (StepFailure unreadable) {
            return CompletableFuture.failedFuture(new RefusedException(unreadable.getMessage()));
        }
    }

    @Override
    public CompletableFuture<Void> writeFile(String path, String text) {
        context.build().workspace().write(Workspace.resolve(context.scope().directory(), path), text);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<ConfigFiles> readConfig(String path) {
        String file = Workspace.resolve(context.scope().directory(), path);
        new WrittenFile(context, path).assumeUnchanged();
        Map<String, byte[]> files = context.build().workspace().files(file, ConfigFiles.BIGGEST + 1);
        if (files.isEmpty() && !context.build().workspace().exists(file)) {
            return CompletableFuture.failedFuture(
                    new RefusedException("there is no file or folder '" + path + "' in the workspace"));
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
                ran(environment, end);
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
                    : new Verdict.Unchecked("its block has no step that checks");
        }
        lastFailure = end.failure().get();
        String reason = Causes.words(lastFailure);
        return end.aborted() ? new Verdict.Aborted(reason) : new Verdict.Rejected(reason);
    }

    /** What the block last threw: Jenkins throws it again when the release has ended. */
    final Optional<Throwable> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }
}
