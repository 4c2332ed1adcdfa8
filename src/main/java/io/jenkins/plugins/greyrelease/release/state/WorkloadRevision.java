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

    /** The revisions that belong to this workload, including a parked {@linkplain #isOriginOf origin}. */
    public static List<WorkloadRevision> ownedBy(HasMetadata workload, List<WorkloadRevision> revisions) {
        return revisions.stream()
                .filter(each -> Workloads.owns(workload, each.object()) || each.isOriginOf(workload))
                .toList();
    }

    /**
     * Whether the workload is held, and ran this revision when the hold started. The workload's own template then does
     * not
     * describe its pods. During the hand-over, the revision still has pods but no owner.
     */
    public boolean isOriginOf(HasMetadata workload) {
        return HoldState.of(workload) != HoldState.NONE
                && (Workloads.owns(workload, object)
                        || Workloads.isParked(object)
                                && name().startsWith(workload.getMetadata().getName() + "-")
                                && object.getMetadata()
                                        .getNamespace()
                                        .equals(workload.getMetadata().getNamespace()))
                && TemplateHash.matches(Workloads.label(workload, ReleaseLabels.ORIGIN), template);
    }

    public String name() {
        return object.getMetadata().getName();
    }
}
