package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.List;

/**
 * An entry in the history of a workload.
 *
 * @param object the object that stores the entry, such as a ReplicaSet
 * @param number the revision number; 0 if it has none
 */
public record WorkloadRevision(HasMetadata object, long number, PodTemplateSpec template) {

    /** The revisions that belong to this workload. */
    public static List<WorkloadRevision> ownedBy(HasMetadata workload, List<WorkloadRevision> revisions) {
        return revisions.stream()
                .filter(each -> Workloads.owns(workload, each.object()))
                .toList();
    }

    public String name() {
        return object.getMetadata().getName();
    }
}
