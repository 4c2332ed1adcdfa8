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
            "Labels nodes as a table says, such as with their racks and machine types.",
            "",
            "  grey node-labels --file nodes.csv --columns rack=topology.example/rack    shows the changes",
            "  grey node-labels --file nodes.csv --columns rack=topology.example/rack --apply"
        })
final class NodeLabelsCommand extends FleetCommand {

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "CSV or JSON with the columns 'node' and, if names are there twice, 'cluster' (default: the"
                    + " CMDB of the fleet is asked).")
    private String file;

    @Option(
            names = "--columns",
            split = ",",
            paramLabel = "COLUMN=LABEL",
            description =
                    "Columns and the labels that they become; others are left out (default: each column is a label"
                            + " of its name).")
    private List<String> columns = List.of();

    @Option(names = "--apply", description = "Changes the nodes. Without it the changes are only shown.")
    private boolean apply;

    @Option(
            names = "--force",
            description = "Also makes changes that can disrupt workloads, such as removing a label that pods select.")
    private boolean force;

    @Override
    public Integer call() throws IOException {
        Map<String, Object> given = new HashMap<>();
        given.put("file", file);
        given.put("columns", columns.isEmpty() ? null : columns);
        given.put("apply", apply);
        given.put("force", force);
        NodeLabelsArgs args = NodeLabelsArgs.from(given);
        return run(args);
    }
}
