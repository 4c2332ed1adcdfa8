package io.jenkins.plugins.greyrelease.step.node;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The arguments of {@code nodeLabels}.
 *
 * @param file of the workspace; empty: the CMDB is asked
 * @param columns labels by the columns that they come from; none: each column is a label
 * @param clusters names or {@code label:value}, in order; empty: all
 * @param apply whether nodes are changed
 * @param force whether changes that can disrupt workloads are made too
 */
public record NodeLabelsArgs(
        Optional<String> file, Map<String, String> columns, List<String> clusters, boolean apply, boolean force)
        implements StepTask {

    public NodeLabelsArgs {
        columns = new LinkedHashMap<>(columns);
        clusters = List.copyOf(clusters);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static NodeLabelsArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(NodeLabelsSpec.NODE_LABELS, given);
        Map<String, String> columns = new LinkedHashMap<>();
        for (String each : reader.texts("columns")) {
            String[] two = each.split("=", 2);
            String column = two[0].strip();
            String label = two[two.length - 1].strip();
            Optional<String> wrong = LabelText.wrongKey(label);
            if (wrong.isPresent()) {
                reader.bad("columns", wrong.get());
            } else if (!columns.getOrDefault(column, label).equals(label)) {
                reader.bad("columns", "the column '" + column + "' is mapped to two labels. Keep one of them");
            } else if (!columns.containsKey(column) && columns.containsValue(label)) {
                reader.bad("columns", "two columns are mapped to the label '" + label + "'. Keep one of them");
            } else {
                columns.put(column, label);
            }
        }
        NodeLabelsArgs args = new NodeLabelsArgs(
                reader.text("file"), columns, reader.texts("clusters"), reader.flag("apply"), reader.flag("force"));
        reader.end();
        return args;
    }

    /** Nodes are in none: all must be allowed. */
    @Override
    public String namespace() {
        return "";
    }

    @Override
    public Optional<String> app() {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return CompletableFuture.completedFuture(clusters.isEmpty() ? fleet.members() : fleet.select(clusters));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new NodeLabelsRun(host, this, members);
    }
}
