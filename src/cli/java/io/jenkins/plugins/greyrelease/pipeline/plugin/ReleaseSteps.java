package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.pipeline.spi.Interruption;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StopCauses;
import io.jenkins.plugins.greyrelease.step.approval.ManualApprovalArgs;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRun;
import io.jenkins.plugins.greyrelease.step.release.ToolArgument;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** The release steps and the approval step. A {@link StepHost} provides their clusters and approvers. */
final class ReleaseSteps {
    private ReleaseSteps() {}

    /** A plugin step that needs a {@link StepHost}. */
    private abstract static class Hosted extends PluginStep {
        private final StepHost.Factory hosts;

        Hosted(StepSpec spec, StepHost.Factory hosts) {
            super(spec);
            this.hosts = hosts;
        }

        @Override
        public void start(StepContext context, Map<String, Object> given, StepBody body) {
            start(context, given, hosts.create(step, context, body).withLogPrefix(given));
        }

        abstract void start(StepContext context, Map<String, Object> given, StepHost host);
    }

    /** A step that runs a release. */
    static final class Releasing extends Hosted {
        private final boolean isForTask;

        Releasing(StepSpec step, StepHost.Factory hosts) {
            this(step, hosts, false);
        }

        private Releasing(StepSpec step, StepHost.Factory hosts, boolean isForTask) {
            super(step, hosts);
            this.isForTask = isForTask;
        }

        /** Runs the release of a task such as {@code capacityAdvice}, whose block is optional. */
        static Releasing forTask(StepHost.Factory hosts) {
            return new Releasing(StepCatalog.CANARY_BATCH, hosts, true);
        }

        @Override
        void start(StepContext context, Map<String, Object> given, StepHost host) {
            context.checksNothing();
            if (!isForTask) {
                step.blockError(given, host.hasBlock()).ifPresent(reason -> {
                    throw new RefusedException(reason);
                });
            }
            ToolArgument.checkPipeline(step, given);
            ReleaseRequest request = ReleaseRequest.of(step, UnknownFiles.replaced(context, step, given));
            host.beforeRequest(request);
            request.run(host, host.hasBlock())
                    .whenCompleteAsync(
                            (run, failure) -> {
                                if (failure != null) {
                                    fail(context, failure);
                                } else {
                                    if (ReleaseRequest.isNew(step)) {
                                        BuildReleases.of(context).add(run);
                                    }
                                    host.beforeRelease(run.spec());
                                    run(context, host, run);
                                }
                            },
                            host.pipeline());
        }
    }

    /** The {@code manualApproval} step. */
    static final class ManualApproval extends Hosted {
        ManualApproval(StepHost.Factory hosts) {
            super(StepCatalog.MANUAL_APPROVAL, hosts);
        }

        @Override
        void start(StepContext context, Map<String, Object> given, StepHost host) {
            ManualApprovalArgs args = ManualApprovalArgs.from(given);
            AtomicReference<Interruption> stopped = new AtomicReference<>();
            context.onStop(interruption -> {
                stopped.set(interruption);
                host.stopped(String.valueOf(interruption.getMessage()));
            });
            host.approve(args)
                    .whenCompleteAsync(
                            (outcome, failure) -> {
                                if (failure != null) {
                                    fail(context, failure);
                                } else {
                                    end(context, outcome, Optional.ofNullable(stopped.get()));
                                }
                            },
                            host.pipeline());
        }
    }

    private static void run(StepContext context, StepHost host, ReleaseRun run) {
        context.onStop(interruption -> run.abort(StopCauses.nounOrSame(interruption.getMessage())));
        CompletableFuture.completedFuture(run)
                .thenCompose(ReleaseRun::start)
                .whenCompleteAsync((outcome, failure) -> PluginStep.end(host, outcome, failure), host.pipeline());
    }
}
