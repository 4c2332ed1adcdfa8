package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.AbortException;
import hudson.Launcher;
import hudson.model.AbstractBuild;
import hudson.model.BuildListener;
import io.jenkins.plugins.greyrelease.jenkins.config.JobDefaults;
import io.jenkins.plugins.greyrelease.jenkins.release.ManagedRelease;
import io.jenkins.plugins.greyrelease.jenkins.release.ReleaseManager;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.io.IOException;
import java.util.Map;

/**
 * A build step that runs a release, with the same arguments as the Pipeline step. Pipelines cannot use this build step,
 * because it would block an executor and could not survive a restart.
 */
public abstract class ReleaseBuilder extends StepBuilder {

    @Override
    public final boolean perform(AbstractBuild<?, ?> build, Launcher launcher, BuildListener listener)
            throws InterruptedException, IOException {
        Map<String, Object> given;
        try {
            given = VariableExpansion.of(greyStep().arguments(), build.getEnvironment(listener)::expand);
        } catch (BadArgumentsException e) {
            throw new AbortException(e.getMessage());
        }
        return release(build, launcher, listener, greyStep().spec(), given);
    }

    /** Starts a release and blocks the build's executor until the release ends. */
    static boolean release(
            AbstractBuild<?, ?> build,
            Launcher launcher,
            BuildListener listener,
            StepSpec spec,
            Map<String, Object> given)
            throws InterruptedException, IOException {
        FreestyleCallbacks callbacks = new FreestyleCallbacks(build, launcher, listener);
        ManagedRelease managed;
        try {
            managed = ReleaseManager.get()
                    .startOrAttach(null, build, spec, JobDefaults.under(build.getParent(), spec, given), callbacks);
        } catch (BadArgumentsException e) {
            throw new AbortException(e.getMessage());
        }
        BlockingWait waiting = new BlockingWait(callbacks.end());
        StepOutcome outcome = waiting.outcome(BuildEnd::interrupter, by -> managed.command(Command.ABORT, by));
        return BuildEnd.of(outcome, waiting.wasInterrupted(), build, listener);
    }
}
