package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.TrafficShiftArgs;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * {@code trafficShift}: another share of requests during a check; what each argument means says
 * {@link TrafficShiftArgs#SPEC}.
 */
public final class TrafficShiftStep extends GreyStep {

    /** @param weight see {@link TrafficShiftArgs#SPEC} */
    @DataBoundConstructor
    public TrafficShiftStep(Object weight) {
        set("weight", weight);
    }

    @Override
    public StepSpec spec() {
        return TrafficShiftArgs.SPEC;
    }

    @Override
    public StepExecution start(StepContext context) throws Exception {
        return ErrandExecution.of(this, context);
    }

    public Object getWeight() {
        return given("weight");
    }

    public Object getAllowDecrease() {
        return given("allowDecrease");
    }

    @DataBoundSetter
    public void setAllowDecrease(Object allowDecrease) {
        set("allowDecrease", allowDecrease);
    }

    /** Form and names. */
    @Extension
    public static final class DescriptorImpl extends GreyStepDescriptor {
        /** Made by Jenkins. */
        public DescriptorImpl() {
            super(TrafficShiftArgs.SPEC);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            TrafficShiftStep step = new TrafficShiftStep(arguments.get("weight"));
            arguments.forEach(step::set);
            return step;
        }
    }
}
