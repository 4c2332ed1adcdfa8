package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;

/** The parameters of every step whose block is the check of a release. */
public final class CheckParameters {
    public static final Parameter FAIL_ON_UNSTABLE = Parameter.optional(
            "failOnUnstable",
            Type.BOOLEAN,
            "false",
            "Whether the check fails if a step in the block, such as junit or catchError, marks the build as UNSTABLE or"
                    + " FAILURE. Otherwise the release continues with a warning.");

    private CheckParameters() {}
}
