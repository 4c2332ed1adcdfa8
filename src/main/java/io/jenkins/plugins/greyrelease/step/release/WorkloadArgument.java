package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The arguments of {@code canaryBatch} that concern StatefulSets and DaemonSets. */
final class WorkloadArgument {
    private static final Pattern KEY = Pattern.compile("([a-z0-9][-a-z0-9.]*/)?[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?");
    private static final Pattern KEY_AND_VALUE = Pattern.compile(KEY + "=([A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?)?");

    static final Parameter<List<String>> FIRST_NODES = Parameter.texts("firstNodes", "Nodes of the first batch")
            .ifAbsent("any nodes")
            .help("Node labels, each as key=value. A DaemonSet's first batch uses only nodes that have all of them.")
            .check(
                    labels -> labels.stream().allMatch(KEY_AND_VALUE.asMatchPredicate()),
                    "must list node labels as key=value, such as 'pool=canary'");

    static final Parameter<String> TOPOLOGY_KEY = Parameter.text("topologyKey", "Topology label")
            .ifAbsent("nodes are updated in the order of their names")
            .help("Node label, such as the rack. A DaemonSet is updated on the nodes of one value at a time.")
            .matching(KEY, "must be the key of a node label, such as 'topology.kubernetes.io/zone'");

    private WorkloadArgument() {}

    /** Parses the arguments, and records the other arguments that do not apply to the app's kind. */
    static WorkloadPolicy read(ArgumentReader reader, WorkloadKind kind, FailurePolicy failures) {
        boolean hasOthers = ManifestsArgument.isGiven(reader) || reader.has(ToolArgument.HELM);
        Stream.of(FIRST_NODES, TOPOLOGY_KEY)
                .filter(each -> reader.has(each) && kind != WorkloadKind.DAEMON_SET && !hasOthers)
                .forEach(each -> reader.misplaced(
                        each, "is only valid for a DaemonSet. Write daemonset/NAME in {0}", AppName.PARAMETER));
        if (kind.updatesInPlace()) {
            rejectCanaryArguments(reader, kind, hasOthers);
        }
        boolean hasReaction = reader.has(CanaryBatchArgs.ON_FAILURE) && failures.onFailure() != OnFailure.PAUSE
                || reader.has(CanaryBatchArgs.ON_ABORT) && failures.onAbort() != OnFailure.PAUSE;
        return new WorkloadPolicy(
                kind,
                reader.get(FIRST_NODES),
                reader.find(TOPOLOGY_KEY),
                hasReaction && (hasOthers || kind == WorkloadKind.STATEFUL_SET));
    }

    /** @param hasOthers whether the release can include Deployments, to which the pod limits then apply */
    private static void rejectCanaryArguments(ArgumentReader reader, WorkloadKind kind, boolean hasOthers) {
        String reason = "is not valid for a " + kind.title() + ", whose pods are replaced in place, without a canary";
        if (!reader.accepts(CanaryBatchArgs.BATCHES)) {
            reader.misplaced(
                    AppName.PARAMETER,
                    "must be a Deployment. Blue-green needs two complete versions at once, but the pods of a "
                            + kind.title() + " are replaced in place. Use canaryBatch instead");
            return;
        }
        Stream.of(TrafficArgument.PARAMETER, CanaryBatchArgs.CAPACITY, CanaryBatchArgs.MAX_SURGE)
                .filter(each -> reader.has(each) && (!hasOthers || each.equals(TrafficArgument.PARAMETER)))
                .forEach(each -> reader.misplaced(each, reason));
        if (reader.has(ToolArgument.DEPLOY) || ToolArgument.commits(reader)) {
            reader.misplaced(
                    reader.has(ToolArgument.DEPLOY) ? ToolArgument.DEPLOY : ToolArgument.GITOPS,
                    "is not valid for a " + kind.title()
                            + ", because a command can replace the update strategy that holds its pods. Use {0}, {1} or {2} instead",
                    CanaryBatchArgs.IMAGE,
                    ManifestsArgument.MANIFESTS,
                    ToolArgument.HELM);
        }
        String unavailable =
                String.valueOf(reader.value(CanaryBatchArgs.MAX_UNAVAILABLE)).strip();
        if (hasOthers || !reader.has(CanaryBatchArgs.MAX_UNAVAILABLE)) {
            return;
        }
        if (kind == WorkloadKind.STATEFUL_SET && !unavailable.equals("1")) {
            reader.misplaced(
                    CanaryBatchArgs.MAX_UNAVAILABLE,
                    "must be 1 for a StatefulSet, whose pods are replaced one at a time");
        } else if (unavailable.matches("0+%?")) {
            reader.misplaced(
                    CanaryBatchArgs.MAX_UNAVAILABLE,
                    "must be greater than 0 for a DaemonSet, whose pods are replaced in place");
        }
    }

    /** Reads {@code onFailure} or {@code onAbort}. A StatefulSet pauses by default: a downgrade can corrupt data. */
    static OnFailure reaction(ArgumentReader reader, Parameter<OnFailure> parameter, WorkloadKind kind) {
        return kind == WorkloadKind.STATEFUL_SET && !reader.has(parameter) ? OnFailure.PAUSE : reader.get(parameter);
    }
}
