package io.jenkins.plugins.greyrelease.step.capacity;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;

import io.jenkins.plugins.greyrelease.step.CheckParameters;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code capacityAdvice}'s name and parameters. */
public final class CapacityAdviceSpec {
    /** The parameter that makes it a release. */
    static final String APPLY = "apply";

    static final String BATCHES = "batches";

    /** Compares requests with what was used. */
    public static final StepSpec CAPACITY_ADVICE = new StepSpec(
            "capacityAdvice",
            "Says what apps should request, by what they used in the last seven days. With 'apply' it releases that for one of"
                    + " them in batches; a block is then the check after each batch.",
            Optional.empty(),
            List.of(
                    optional("namespace", Type.TEXT, "all; with 'apply', default", "Only apps of this namespace."),
                    optional("clusters", Type.TEXTS, "all", "Names or 'label:value', in order."),
                    optional(
                            "report",
                            Type.TEXTS,
                            "only the log has it",
                            "Files of the workspace for the report, such as capacity.html and capacity.csv."),
                    optional(
                            "source",
                            Type.TEXT,
                            "the only Prometheus",
                            "Which of the configured sources of metrics is asked, by its name."),
                    optional(
                            "clusterLabel",
                            Type.TEXT,
                            "cluster",
                            "If one Prometheus has several clusters: the label that has their names."),
                    optional("zone", Type.TEXT, "UTC", "Whose clock busy hours are of, such as 'Asia/Shanghai'."),
                    optional(
                            APPLY,
                            Type.TEXT,
                            "nothing is changed",
                            "The Deployment that gets its new requests, such as 'cart' or 'shop/cart'."),
                    optional(BATCHES, Type.BATCHES, "1, rest", "The batches of the release that 'apply' begins."),
                    CheckParameters.FAIL_ON_UNSTABLE),
            true,
            false);

    private CapacityAdviceSpec() {}
}
