package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;

/** Finds the strategy for each kind of workload. */
@FunctionalInterface
public interface Strategies {

    WorkloadStrategy of(WorkloadKind kind);

    default WorkloadStrategy of(HasMetadata workload) {
        return of(WorkloadKind.of(workload).orElseThrow());
    }
}
