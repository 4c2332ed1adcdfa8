package io.jenkins.plugins.greyrelease.jenkins.step;

import hudson.Extension;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.TrafficShiftSpec;
import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.Step;
import org.jenkinsci.plugins.workflow.steps.StepContext;
import org.jenkinsci.plugins.workflow.steps.StepExecution;
import org.kohsuke.stapler.DataBoundConstructor;
import org.kohsuke.stapler.DataBoundSetter;

/**
 * {@code trafficShift}: another share of requests during a check; what each argument means says
 * {@link TrafficShiftSpec#TRAFFIC_SHIFT}.
 */
public final class TrafficShiftStep extends GreyStep {

    /** @param weight see {@link TrafficShiftSpec#TRAFFIC_SHIFT} */
    @DataBoundConstructor
    public TrafficShiftStep(Object weight) {
        set("weight", weight);
    }

    @Override
    public StepSpec spec() {
        return TrafficShiftSpec.TRAFFIC_SHIFT;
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
            super(TrafficShiftSpec.TRAFFIC_SHIFT);
        }

        @Override
        protected Step step(Map<String, Object> arguments) {
            TrafficShiftStep step = new TrafficShiftStep(arguments.get("weight"));
            arguments.forEach(step::set);
            return step;
        }
    }
}
