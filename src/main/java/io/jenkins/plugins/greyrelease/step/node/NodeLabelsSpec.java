package io.jenkins.plugins.greyrelease.step.node;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code nodeLabels}' name and parameters. */
public final class NodeLabelsSpec {
    /** Labels many nodes. */
    public static final StepSpec NODE_LABELS = new StepSpec(
            "nodeLabels",
            "Labels nodes as a table says, such as with their racks and machine types.",
            Optional.empty(),
            List.of(
                    optional(
                            "file",
                            Type.TEXT,
                            "the CMDB is asked",
                            "CSV or JSON of the workspace with the columns 'node' and, if names are there twice,"
                                    + " 'cluster'."),
                    optional(
                            "columns",
                            Type.TEXTS,
                            "each column is a label of its name",
                            "Columns and the labels that they become, such as 'rack=topology.example/rack'; others are"
                                    + " left out."),
                    optional("clusters", Type.TEXTS, "all", "Names or 'label:value', in order."),
                    optional(
                            "apply",
                            Type.BOOLEAN,
                            "false",
                            "Whether nodes are changed. Without it the step only shows what it would change."),
                    optional(
                            "force",
                            Type.BOOLEAN,
                            "false",
                            "Also makes changes that can disrupt workloads, such as removing a label that pods select.")),
            false);

    private NodeLabelsSpec() {}
}
