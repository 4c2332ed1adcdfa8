package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.StopCauses;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.Map;

/**
 * A step that runs a task on the clusters that its {@link StepHost} provides. A task is any work other than a release.
 * If the step's arguments request a release, the step runs that release instead.
 */
final class TaskStep extends PluginStep {
    private final StepHost.Factory hosts;

    TaskStep(StepSpec step, StepHost.Factory hosts) {
        super(step);
        this.hosts = hosts;
    }

    @Override
    public void start(StepContext context, Map<String, Object> given, StepBody body) {
        StepTask task = StepCatalog.task(step, given)
                .orElseThrow(() -> new IllegalArgumentException(step.name() + " is a release step, not a task"));
        if (task.canaryBatch().isPresent()) {
            ReleaseSteps.Releasing.forTask(hosts)
                    .start(context, task.canaryBatch().get(), body);
            return;
        }
        step.unusedBlockError(body != null, task).ifPresent(reason -> {
            throw new RefusedException(reason);
        });
        StepHost host = hosts.create(step, context, body).withLogPrefix(given);
        host.beforeTask();
        if (!task.isCheck()) {
            context.checksNothing();
        }
        TaskRunner work = new TaskRunner(task, host, TaskRunner.Rules.NONE);
        context.onStop(interruption -> work.stop(StopCauses.nounOrSame(interruption.getMessage())));
        host.start(work).whenCompleteAsync((outcome, failure) -> end(host, outcome, failure), host.pipeline());
    }
}
