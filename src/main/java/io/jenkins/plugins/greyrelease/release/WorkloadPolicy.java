package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The kind of the app's workload, and the options for StatefulSets and DaemonSets.
 *
 * @param firstNodes the labels of the nodes to which a DaemonSet's first batch is limited, each as {@code key=value}
 * @param topologyKey the node label by whose values a DaemonSet's nodes are ordered and grouped
 * @param allowsDowngrade whether the user has asked for an automatic rollback even if it includes a StatefulSet
 * @param group the {@link GroupLayout#text} of the release group that the app is a member of; empty if there is none
 */
public record WorkloadPolicy(
        WorkloadKind kind,
        List<String> firstNodes,
        Optional<String> topologyKey,
        boolean allowsDowngrade,
        String group) {

    public static final WorkloadPolicy DEFAULT =
            new WorkloadPolicy(WorkloadKind.DEPLOYMENT, List.of(), Optional.empty(), false);

    public WorkloadPolicy {
        firstNodes = List.copyOf(firstNodes);
    }

    /** Creates the policy of an app that is not in a group. */
    public WorkloadPolicy(
            WorkloadKind kind, List<String> firstNodes, Optional<String> topologyKey, boolean allowsDowngrade) {
        this(kind, firstNodes, topologyKey, allowsDowngrade, "");
    }

    public WorkloadPolicy with(WorkloadKind other) {
        return new WorkloadPolicy(other, firstNodes, topologyKey, allowsDowngrade, group);
    }

    public WorkloadPolicy in(GroupLayout layout) {
        return new WorkloadPolicy(kind, firstNodes, topologyKey, allowsDowngrade, layout.text());
    }

    /** Returns the group of this app. Other workloads of the app's chart or manifests are not members themselves. */
    public Optional<GroupLayout> groupOf(String app) {
        return GroupLayout.read(group).filter(layout -> layout.includes(app));
    }

    /** Whether a node with these labels can be in the first batch. */
    public boolean isFirst(Map<String, String> labels) {
        return firstNodes.stream()
                .map(each -> each.split("=", 2))
                .allMatch(pair -> pair[1].equals(labels.get(pair[0])));
    }
}
