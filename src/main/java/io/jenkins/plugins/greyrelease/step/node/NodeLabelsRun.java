package io.jenkins.plugins.greyrelease.step.node;

import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * {@code nodeLabels}: reads the table and all nodes, shows what differs and, with {@code apply}, changes it. A step
 * that runs again changes the rest.
 *
 * <p>Threads: everything happens one after the other on the host's threads.
 */
final class NodeLabelsRun implements RunningTask {
    /** The log has as many single changes; all are in what the step returns. */
    private static final int MOST_SHOWN = 50;

    private final StepEnvironment host;
    private final NodeLabelsArgs args;
    private final List<FleetMember> members;
    private final SerialExecutor serial;
    private final CompletableFuture<StepOutcome> outcome = new CompletableFuture<>();
    private List<NodeChange> changes = List.of();
    private List<String> unknown = List.of();
    private int done;
    private volatile String status = "reads the table";
    private volatile String stoppedBy;

    NodeLabelsRun(StepEnvironment host, NodeLabelsArgs args, List<FleetMember> members) {
        this.host = host;
        this.args = args;
        this.members = List.copyOf(members);
        this.serial = new SerialExecutor(host.scheduler(), outcome::completeExceptionally);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        table().thenCompose(table -> {
                    status = "reads the nodes of " + CountText.of(members.size(), "cluster");
                    return Futures.all(members.stream()
                                    .map(each -> each.cluster().list(Kind.NODE, null, Selector.EVERYTHING))
                                    .toList())
                            .thenAcceptAsync(nodes -> compared(table, nodes), serial);
                })
                .exceptionally(failure -> {
                    outcome.completeExceptionally(Causes.of(failure));
                    return null;
                });
        return outcome;
    }

    private CompletableFuture<NodeTable> table() {
        if (args.file().isPresent()) {
            String file = args.file().get();
            return host.readFile(file).thenApply(text -> NodeTable.read(file, text, args.columns()));
        }
        return host.services()
                .cmdb()
                .map(cmdb -> cmdb.read("list nodes").thenApply(text -> NodeTable.read("CMDB", text, args.columns())))
                .orElseGet(() -> CompletableFuture.failedFuture(new RefusedException(
                        "file: is missing, and no CMDB is configured (" + ExternalServices.WHERE + ")")));
    }

    private void compared(NodeTable table, List<Listing<Node>> nodes) {
        Map<String, List<Node>> byCluster = new LinkedHashMap<>();
        for (int i = 0; i < members.size(); i++) {
            byCluster.put(members.get(i).name(), nodes.get(i).items());
        }
        table.notes().forEach(host::log);
        TableDiff diff = TableDiff.of(table, byCluster);
        changes = diff.changes();
        unknown = diff.unknown();
        changes.stream().limit(MOST_SHOWN).forEach(each -> host.log("[" + each.cluster() + "] " + each.words()));
        if (changes.size() > MOST_SHOWN) {
            host.log("and " + (changes.size() - MOST_SHOWN) + " more nodes");
        }
        if (!unknown.isEmpty()) {
            host.log("in no cluster: " + String.join(", ", unknown.subList(0, Math.min(MOST_SHOWN, unknown.size())))
                    + (unknown.size() > MOST_SHOWN ? " and " + (unknown.size() - MOST_SHOWN) + " more" : ""));
        }
        if (args.apply()) {
            next();
        } else {
            end(Status.SUCCESS, CountText.of(changes.size(), "node") + " would change; 'apply: true' changes them");
        }
    }

    /** One after the other: a table that is wrong is stopped before it has reached all nodes. */
    private void next() {
        if (stoppedBy != null) {
            end(Status.ABORTED, "stopped by " + stoppedBy + "; " + sofar());
            return;
        }
        if (done == changes.size()) {
            end(Status.SUCCESS, CountText.of(done, "node") + " changed");
            return;
        }
        NodeChange change = changes.get(done);
        status = "changed " + done + " of " + CountText.of(changes.size(), "node");
        cluster(change)
                .patch(Kind.NODE, null, change.node(), change.patch(), WriteOptions.FOR_REAL)
                .whenCompleteAsync(
                        (node, failure) -> {
                            if (failure == null) {
                                done++;
                                next();
                            } else {
                                end(Status.of(failure), Causes.words(failure) + "\n" + sofar());
                            }
                        },
                        serial);
    }

    private Cluster cluster(NodeChange change) {
        return new Fleet(members).member(change.cluster()).orElseThrow().cluster();
    }

    private String sofar() {
        return CountText.of(done, "node") + " of " + changes.size() + " changed; run the step again to change the rest";
    }

    private void end(Status end, String message) {
        host.log(message);
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("changed", args.apply() ? done : 0);
        result.put("unknown", unknown);
        result.put("changes", changes.stream().map(NodeLabelsRun::map).toList());
        outcome.complete(new StepOutcome(end, end == Status.SUCCESS ? "" : message, result));
    }

    private static Map<String, Object> map(NodeChange change) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("cluster", change.cluster());
        map.put("node", change.node());
        map.put("before", new LinkedHashMap<>(change.before()));
        map.put("after", new LinkedHashMap<>(change.after()));
        return map;
    }

    @Override
    public void stop(String by) {
        stoppedBy = by;
    }

    @Override
    public String status() {
        return status;
    }
}
