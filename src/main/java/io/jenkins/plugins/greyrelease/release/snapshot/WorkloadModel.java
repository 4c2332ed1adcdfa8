package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.traffic.Neighbour;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import java.util.List;

/** Describes how one kind of workload stores its revisions and owns its pods. All methods are pure. */
public interface WorkloadModel {
    Kind<HasMetadata> kind();

    /** The resource kind that the workload's controller uses to store revisions. */
    Kind<HasMetadata> revisionKind();

    /** The other kinds that decisions read completely: in the app's namespace, or in the cluster for nodes. */
    default List<Kind<?>> related() {
        return List.of();
    }

    /** The label that distinguishes the pods of different revisions. */
    String revisionLabel();

    /** Converts an object of the kind {@link #revisionKind} to a {@link WorkloadRevision}. */
    WorkloadRevision revision(HasMetadata object);

    /** The value of {@link #revisionLabel} on the pods of one version; empty if that version has no revision. */
    String hash(AppObjects objects, RolloutSettings settings, Track track);

    PodCounts count(AppSnapshot seen, RolloutSettings settings);

    /**
     * Returns the workloads, other than the app's own, that own any of these revisions and pods.
     *
     * @param own the names of the app's workload and of its canary
     */
    List<Neighbour> neighbours(List<? extends HasMetadata> revisions, List<Pod> pods, List<String> own);
}
