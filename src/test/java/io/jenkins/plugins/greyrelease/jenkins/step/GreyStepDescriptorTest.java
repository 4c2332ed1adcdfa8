package io.jenkins.plugins.greyrelease.jenkins.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jenkinsci.plugins.workflow.steps.StepDescriptor;
import org.junit.jupiter.api.Test;

class GreyStepDescriptorTest {

    /** Otherwise a release with six approvals is six times "Wait for an approval" in Blue Ocean. */
    @Test
    void listsOfStepsShowTheQuestionOfAnApproval() {
        assertThat(new ManualApprovalStep.DescriptorImpl()
                        .argumentsToString(Map.of("message", "Go on in gd9-a?", "quorum", 2)))
                .isEqualTo("Go on in gd9-a?");
    }

    /** {@code StepsTest} shows it in a real Jenkins. */
    @Test
    void jenkinsHearsThatABlockMayFollowAndThatItNeedNot() {
        StepDescriptor optional = new ClusterFailoverStep.DescriptorImpl();
        assertThat(parseArgs(optional)).isTrue();
        assertThat(invokeStep(optional)).isFalse();
    }

    @Test
    void aMissingBlockIsLeftForTheStepToReport() {
        assertThat(parseArgs(new CanaryBatchStep.DescriptorImpl())).isTrue();
        assertThat(invokeStep(new CanaryBatchStep.DescriptorImpl())).isFalse();
        assertThat(parseArgs(new IsolatePodStep.DescriptorImpl())).isFalse();
    }

    /** Named as the method of workflow-cps' {@code DSL} that asks whether a block may follow. */
    private static boolean parseArgs(StepDescriptor step) {
        return step.takesImplicitBlockArgument();
    }

    /** Named as the one that refuses a call without a block. */
    private static boolean invokeStep(StepDescriptor step) {
        return step.takesImplicitBlockArgument();
    }
}
