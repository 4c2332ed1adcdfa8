package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.model.Item;
import hudson.model.ItemGroup;
import hudson.model.Run;
import io.jenkins.plugins.greyrelease.jenkins.config.AncestorFolders;
import io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.Map;
import jenkins.model.Jenkins;

/** Creates the tasks for Jenkins steps that do not release anything. */
public final class StepTasks {
    private StepTasks() {}

    /**
     * Creates a task for the currently configured clusters, without starting it. The restrictions of the job's folders
     * apply.
     *
     * @param arguments the arguments merged with the job's defaults
     * @param callbacks the run's log, workspace and block; {@code ended} is not called
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all invalid arguments
     */
    public static TaskRunner of(Run<?, ?> run, StepSpec step, Map<String, Object> arguments, RunCallbacks callbacks) {
        StepTask task = StepCatalog.task(step, arguments)
                .orElseThrow(() ->
                        new IllegalArgumentException(step.name() + " is a release step and cannot run as a task"));
        TaskEnvironment environment = new TaskEnvironment(
                ref(run),
                callbacks,
                new TaskEnvironment.Controller(
                        () -> GreyReleaseConfiguration.get().fleet(),
                        () -> GreyReleaseConfiguration.get().services(),
                        () -> GreyReleaseConfiguration.get().registries(),
                        ReleaseManager.get().scheduler(),
                        ReleaseManager.get().notifier(),
                        ReleaseManager.get().managedReleases()),
                () -> PodExecPermission.startingUsers(run));
        return new TaskRunner(
                task,
                environment,
                (namespace, clusters, pushes) ->
                        AncestorFolders.problems(run.getParent(), namespace, clusters, pushes));
    }

    /** Returns the ID and URL by which steps refer to a run. */
    public static RunRef ref(Run<?, ?> run) {
        String root = Jenkins.get().getRootUrl();
        return new RunRef(run.getExternalizableId(), root == null ? "" : root + path(run));
    }

    /**
     * Returns the permanent path of a run, relative to the Jenkins URL. {@code Run.getUrl()} and {@code Item.getUrl()}
     * depend on the current request, whose path may contain {@code lastBuild} or a user's private view.
     */
    public static String path(Run<?, ?> run) {
        return path(run.getParent(), run.getNumber());
    }

    static String path(Item job, int number) {
        StringBuilder path = new StringBuilder(job.getShortUrl()).append(number).append('/');
        ItemGroup<?> group = job.getParent();
        while (group instanceof Item folder) {
            path.insert(0, folder.getShortUrl());
            group = folder.getParent();
        }
        return group.getUrl() + path;
    }
}
