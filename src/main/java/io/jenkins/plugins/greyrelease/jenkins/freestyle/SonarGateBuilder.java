package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.jenkins.step.GreyStep;
import io.jenkins.plugins.greyrelease.jenkins.step.SonarGateStep;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.DataBoundConstructor;

/** Build step that checks a SonarQube quality gate. */
public final class SonarGateBuilder extends TaskBuilder {
    private final SonarGateStep step;

    @DataBoundConstructor
    public SonarGateBuilder(SonarGateStep step) {
        this.step = step;
    }

    public SonarGateStep getStep() {
        return step;
    }

    @Override
    protected GreyStep greyStep() {
        return step == null ? new SonarGateStep() : step;
    }

    /** Registers the build step. */
    @Extension
    @Symbol("greySonarGate")
    public static class DescriptorImpl extends StepBuilderDescriptor {}
}
