package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.snapshot.RevisionPods;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Optional;

/** The running pods of one version. There are no Services for each version, so only readiness counts. */
record InPlacePods(List<Pod> pods) implements RevisionPods {

    @Override
    public int ready() {
        return (int) pods.stream().filter(PodState::ready).count();
    }

    @Override
    public int available() {
        return ready();
    }

    @Override
    public Optional<String> hash(Optional<String> current) {
        return pods.stream().findFirst().map(pod -> Workloads.label(pod, Revisions.HASH));
    }
}
