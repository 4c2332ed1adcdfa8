package io.jenkins.plugins.greyrelease.step.node;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;

import io.jenkins.plugins.greyrelease.step.CheckParameters;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code rackSpread}'s name and parameters. */
public final class RackSpreadSpec {
    static final String APPLY = "apply";
    static final String BATCHES = "batches";

    /** Finds apps that stand too close, and spreads them. */
    public static final StepSpec RACK_SPREAD = new StepSpec(
            "rackSpread",
            "Says which apps would lose too many pods with one rack, and why. With 'apply' it releases the missing spread"
                    + " constraint of one of them in batches; a block is then the check after each batch.",
            Optional.empty(),
            List.of(
                    optional("namespace", Type.TEXT, "all; with 'apply', default", "Only apps of this namespace."),
                    optional("clusters", Type.TEXTS, "all", "Names or 'label:value', in order."),
                    optional(
                            "label",
                            Type.TEXT,
                            RackSpreadArgs.ZONE,
                            "The label of nodes that says in which rack they are; nodeLabels can set it."),
                    optional("share", Type.INTEGER, "50", "How many percent of its pods an app may have on one rack."),
                    optional(
                            APPLY,
                            Type.TEXT,
                            "nothing is changed",
                            "The Deployment that gets the constraint, such as 'cart' or 'shop/cart'."),
                    optional(BATCHES, Type.BATCHES, "1, rest", "The batches of the release that 'apply' begins."),
                    CheckParameters.FAIL_ON_UNSTABLE),
            true,
            false);

    private RackSpreadSpec() {}
}
