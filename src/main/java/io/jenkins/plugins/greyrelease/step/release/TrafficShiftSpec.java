package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code trafficShift}'s name and parameters. */
public final class TrafficShiftSpec {
    public static final StepSpec TRAFFIC_SHIFT = new StepSpec(
            "trafficShift",
            "Gives the new version another share of the requests, in the block of a release that sets weights.",
            Optional.of("weight"),
            List.of(
                    Parameter.required(
                            "weight",
                            Type.TEXT,
                            "Percentage of the requests, in steps of 0.1. It holds until the next batch."),
                    Parameter.optional(
                            "allowDecrease",
                            Type.BOOLEAN,
                            "false",
                            "Whether a weight below that of the last batch also applies in the last batch. A weight of 0"
                                    + " always applies.")),
            false);

    private TrafficShiftSpec() {}
}
