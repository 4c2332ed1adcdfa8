package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.step.node.NodeLabelsArgs;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grey node-labels}: labels nodes from a table. */
@Command(
        name = "node-labels",
        mixinStandardHelpOptions = true,
        description = {
            "Sets node labels, such as the rack and machine type, from a table.",
            "",
            "  grey node-labels --file nodes.csv --columns" + " rack=topology.example/rack    preview the changes",
            "  grey node-labels --file nodes.csv --columns rack=topology.example/rack --apply"
        })
final class NodeLabelsCommand extends ChangeCommand {

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "CSV or JSON file with a 'node' column, and a 'cluster' column if node names"
                    + " are not unique across clusters (default: query the fleet's CMDB).")
    private String file;

    @Option(
            names = "--columns",
            split = ",",
            paramLabel = "COLUMN=LABEL",
            description =
                    "Mapping of table columns to label keys. Unmapped columns are ignored. Without this option, each column becomes a label with the same name.")
    private List<String> columns = List.of();

    @Option(
            names = "--apply",
            description = "Applies the label changes to the nodes. Without this option, the changes are only shown.")
    private boolean apply;

    @Option(
            names = "--force",
            description = "Also applies changes that can disrupt workloads, such as"
                    + " removing a label that a pod's node selector requires.")
    private boolean force;

    @Override
    public Integer call() throws IOException {
        rejectDryRunWithApply(apply);
        Map<String, Object> given = new HashMap<>();
        given.put("file", file);
        given.put("columns", columns.isEmpty() ? null : columns);
        given.put("apply", apply);
        given.put("force", force);
        NodeLabelsArgs args = NodeLabelsArgs.from(given);
        return run(args);
    }
}
