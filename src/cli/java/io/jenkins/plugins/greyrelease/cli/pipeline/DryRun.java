package io.jenkins.plugins.greyrelease.cli.pipeline;

import io.jenkins.plugins.greyrelease.pipeline.Pipeline;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOptions;
import io.jenkins.plugins.greyrelease.pipeline.PipelineOutcome;
import io.jenkins.plugins.greyrelease.pipeline.PipelineRun;
import io.jenkins.plugins.greyrelease.pipeline.plugin.DryRunResult;
import io.jenkins.plugins.greyrelease.pipeline.plugin.PluginStep;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.pipeline.spi.NoOpPipelineListener;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepHandler;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepRegistry;
import io.jenkins.plugins.greyrelease.pipeline.spi.UsageError;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Dry-runs a Jenkinsfile in virtual time before the real run, so that an error in a late stage is found before the
 * first stage starts. In the dry run, shell commands succeed, approvals pass, and release steps only validate their
 * arguments.
 *
 * <p>The dry run has limits. It runs the block of a release step only for the first batch. For this plugin's other
 * steps, it checks the block's source text but does not run the block. It does not check code that follows a shell
 * command whose result the pipeline uses.
 */
final class DryRun {
    private static final Duration TIMEOUT = Duration.ofDays(2);
    private static final int MAX_EVENTS = 200_000;

    private final ApprovalLimits approval;
    private boolean uncertain;

    private DryRun(ApprovalLimits approval) {
        this.approval = approval;
    }

    /**
     * Performs the dry run.
     *
     * @param steps the steps of the real run, which have no side effects here
     * @param options must have a read-only workspace
     * @throws UsageError if the Jenkinsfile is invalid or calls an unsupported step
     * @throws BadArgumentsException if a step has invalid arguments
     * @throws RefusedException if a step refuses to run
     */
    static void check(String text, String name, RealSteps steps, PipelineOptions options, ApprovalLimits approval) {
        new DryRun(approval).run(text, name, steps, options);
    }

    private void run(String text, String name, RealSteps steps, PipelineOptions options) {
        VirtualTime time = new VirtualTime();
        PipelineRun run = Pipeline.load(
                        text,
                        name,
                        steps.rejectUnanswerablePrompts(withValidatingSteps(steps.registry(InputGate.ALWAYS))),
                        options)
                .start(time, new NoOpPipelineListener());
        time.runUntil(() -> run.done().isDone() || time.executed() > MAX_EVENTS, TIMEOUT);
        Optional<Throwable> failure = Optional.ofNullable(run.done().getNow(null))
                .flatMap(PipelineOutcome::failure)
                .map(PipelineOutcome.Failure::cause);
        failure.filter(UsageError.class::isInstance).ifPresent(wrong -> {
            throw (UsageError) wrong;
        });
        boolean certain =
                failure.filter(cause -> cause instanceof BadArgumentsException || cause instanceof RefusedException)
                                .isPresent()
                        && !uncertain;
        if (certain) {
            throw (RuntimeException) failure.get();
        }
    }

    private StepRegistry withValidatingSteps(StepRegistry steps) {
        StepRegistry all = steps.with(new Command(steps.find("sh").orElseThrow().spec()));
        for (StepSpec spec : StepCatalog.all()) {
            all = all.with(new RecordingListener(spec));
        }
        return all;
    }

    private void validate(StepSpec spec, Map<String, Object> given, boolean hasBlock) {
        if (StepCatalog.releases().contains(spec)) {
            spec.blockError(given, hasBlock).ifPresent(reason -> {
                throw new RefusedException(reason);
            });
            ReleaseRequest.of(spec, given);
        } else if (spec == StepCatalog.MANUAL_APPROVAL) {
            approval.check(ManualApprovalArgs.from(given));
        } else {
            StepCatalog.task(spec, given)
                    .flatMap(task -> spec.unusedBlockError(hasBlock, task))
                    .ifPresent(reason -> {
                        throw new RefusedException(reason);
                    });
        }
    }

    private final class RecordingListener extends PluginStep {

        RecordingListener(StepSpec step) {
            super(step);
        }

        @Override
        public void start(StepContext context, Map<String, Object> given, StepBody body) {
            validate(step, given, body != null);
            Object result = DryRunResult.of(step.name(), given);
            if (body == null || !StepCatalog.releases().contains(step)) {
                context.succeed(result);
                return;
            }
            boolean before = uncertain;
            context.run(body, context.scope().with(firstBatch(given)), "", end -> {
                Optional<Throwable> rejection = end.failure().filter(failure -> isRejection(failure) && !uncertain);
                // Restore the 'uncertain' flag, because code after the release step does not depend on the results of
                // commands inside the step's block.
                uncertain = before;
                rejection.ifPresentOrElse(context::fail, () -> context.succeed(result));
            });
        }
    }

    private static boolean isRejection(Throwable failure) {
        return failure instanceof UsageError
                || failure instanceof BadArgumentsException
                || failure instanceof RefusedException;
    }

    /**
     * Returns the environment variables that a release step passes to its block for the first batch. Includes only the
     * variables that can be derived from the step's arguments.
     */
    private static Map<String, String> firstBatch(Map<String, Object> given) {
        Object cluster =
                given.get("clusters") instanceof List<?> names && !names.isEmpty() ? names.get(0) : "not known yet";
        if (given.containsKey("stages")) {
            List<CanaryBatchArgs> first = ReleaseGroupArgs.from(given).stages().get(0);
            return Map.of(
                    "GREY_GROUP", String.valueOf(given.get("name")),
                    "GREY_STAGE", "1",
                    "GREY_APP", first.stream().map(CanaryBatchArgs::app).collect(Collectors.joining(" ")),
                    "GREY_NAMESPACE", first.get(0).namespace(),
                    "GREY_BATCH", "1",
                    "GREY_CLUSTER", cluster.toString(),
                    "GREY_IMAGE",
                            first.stream().map(each -> each.image().orElse("")).collect(Collectors.joining(" ")));
        }
        return Map.of(
                "GREY_APP", AppName.of(String.valueOf(given.get("app"))).name(),
                "GREY_NAMESPACE", String.valueOf(given.getOrDefault("namespace", "default")),
                "GREY_BATCH", "1",
                "GREY_CLUSTER", cluster.toString(),
                "GREY_IMAGE", String.valueOf(given.getOrDefault("image", "")));
    }

    /**
     * A fake {@code sh} step that always succeeds. Once the pipeline has used this step's output or exit code, the dry
     * run does not report later steps that refuse to run. The fake result might have caused such a refusal.
     */
    private final class Command implements StepHandler {
        private final CallSpec spec;

        Command(CallSpec spec) {
            this.spec = spec;
        }

        @Override
        public CallSpec spec() {
            return spec;
        }

        @Override
        public void start(StepContext context, Map<String, Object> args, StepBody body) {
            boolean status = Boolean.TRUE.equals(args.get("returnStatus"));
            boolean printed = Boolean.TRUE.equals(args.get("returnStdout"));
            uncertain |= status || printed;
            context.succeed(status ? Integer.valueOf(0) : printed ? "" : null);
        }
    }
}
