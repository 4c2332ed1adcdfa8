package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/** {@code blueGreen}: all requests are switched at once; see {@link CanaryBatchArgs#BLUE_GREEN}. */
public final class BlueGreenStep extends NewVersionStep {

    /** No argument is needed where the job has defaults. */
    @DataBoundConstructor
    public BlueGreenStep() {
        // missing arguments are reported when the step starts
    }

    @Override
    public StepSpec spec() {
        return CanaryBatchArgs.BLUE_GREEN;
    }

    public Object getHold() {
        return given("hold");
    }

    @DataBoundSetter
    public void setHold(Object hold) {
        set("hold", hold);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(CanaryBatchArgs.BLUE_GREEN);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            BlueGreenStep step = new BlueGreenStep();
            arguments.forEach(step::set);
            return step;
        }
    }
}
