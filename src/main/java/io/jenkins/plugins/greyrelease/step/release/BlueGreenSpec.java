package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code blueGreen}'s name and parameters. */
public final class BlueGreenSpec {
    /** How long the old version is kept after the switch. */
    static final String HOLD = "hold";

    /** Those that it shares with {@code canaryBatch}. */
    private static final List<String> SHARED = List.of(
            "app",
            "image",
            "manifest",
            ConfigArgument.NAME,
            PatchArgument.NAME,
            "namespace",
            "container",
            "clusters",
            "maxParallel",
            "maxSurge",
            "minReadySeconds",
            "progressDeadline",
            "onFailure",
            "failOnUnstable",
            "onAbort",
            "maxFailedClusters",
            "gitops",
            "supersede",
            "without");

    /** Brings the new version up beside the old one, and sends all requests there when the block has passed. */
    public static final StepSpec BLUE_GREEN = new StepSpec(
            "blueGreen",
            "Brings all pods of the new version up beside the old ones. The block is the check; only testers reach the new"
                    + " version until it has passed. Then all requests go to the new version at once.",
            Optional.empty(),
            Stream.concat(
                            CanaryBatchSpec.CANARY_BATCH.parameters().stream()
                                    .filter(each -> SHARED.contains(each.name())),
                            own())
                    .toList(),
            true);

    private BlueGreenSpec() {}

    private static Stream<Parameter> own() {
        return Stream.of(
                optional(
                        HOLD,
                        Type.DURATION,
                        "0",
                        "How long the old pods stay after the switch; a rollback is one write meanwhile."),
                optional(
                        TrafficArgument.NAME,
                        Type.ANY,
                        "all routes, or the Services",
                        "A map: match (requests of testers, which get the new version at once), routes. In a form:"
                                + " match=header X-Canary: yes."));
    }
}
