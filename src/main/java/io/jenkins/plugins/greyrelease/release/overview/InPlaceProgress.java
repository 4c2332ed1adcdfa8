package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods of a locked StatefulSet or DaemonSet, by version. The workload's status does not count the ready pods of
 * each version.
 *
 * @param newNames the names of the new version's pods
 */
public record InPlaceProgress(ClusterProgress.Pods newPods, ClusterProgress.Pods oldPods, Set<String> newNames) {
    public InPlaceProgress {
        newNames = Set.copyOf(newNames);
    }

    static InPlaceProgress of(HasMetadata workload, List<WorkloadRevision> revisions, List<Pod> pods) {
        String label = WorkloadStrategies.ALL.of(workload).revisionLabel();
        String target = Workloads.label(workload, ReleaseLabels.TARGET);
        // The pods of a StatefulSet have the revision's name in the label, and those of a DaemonSet only its hash.
        Set<String> hashes = WorkloadRevision.ownedBy(workload, revisions).stream()
                .filter(each -> TemplateHash.matches(target, each.template()))
                .flatMap(each -> Stream.of(each.name(), Workloads.label(each.object(), label)))
                .filter(hash -> !hash.isEmpty())
                .collect(Collectors.toSet());
        Map<Boolean, List<Pod>> byVersion = pods.stream()
                .filter(pod -> Workloads.owns(workload, pod) && PodState.active(pod))
                .collect(Collectors.partitioningBy(pod -> hashes.contains(Workloads.label(pod, label))));
        return new InPlaceProgress(
                count(byVersion.get(true)),
                count(byVersion.get(false)),
                byVersion.get(true).stream()
                        .map(pod -> pod.getMetadata().getName())
                        .collect(Collectors.toSet()));
    }

    private static ClusterProgress.Pods count(List<Pod> pods) {
        return new ClusterProgress.Pods(
                pods.size(), (int) pods.stream().filter(PodState::ready).count());
    }
}
