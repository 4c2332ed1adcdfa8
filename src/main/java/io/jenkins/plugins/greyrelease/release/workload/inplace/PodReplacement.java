package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Optional;

/** Finds and replaces the pods of one kind of workload. All methods are pure. */
interface PodReplacement {

    /**
     * The objects from which places are derived.
     *
     * @param pods the pods that the workload owns
     * @param related see {@link WorkloadModel#related}
     * @param hash the revision of the workload's current pod template
     * @param restores whether that template has run before
     */
    record Input(HasMetadata workload, List<Pod> pods, List<HasMetadata> related, String hash, boolean restores) {
        boolean isUpdated(Pod pod) {
            return Workloads.label(pod, Revisions.HASH).equals(hash);
        }
    }

    /** Returns the places in the order in which their pods are replaced. */
    List<Place> places(Input input);

    /** Returns the places that the first batch can use. */
    default List<Place> firstBatch(InPlaceView view) {
        return view.included();
    }

    /**
     * Returns the next write, or the reason for waiting.
     *
     * @param scope the places whose pods may be replaced
     * @param wanted how many of them must be updated
     */
    RolloutAction next(InPlaceView view, List<Place> scope, int wanted);

    /** Returns the write that cancels a replacement that was announced but has not started. */
    default Optional<RolloutAction> cancel(InPlaceView view) {
        return Optional.empty();
    }

    /** Returns how many pods can be unavailable, as a count or a percentage. */
    String maxUnavailable(ReleaseSpec spec, HasMetadata workload);

    /** Adds the preflight problems that are specific to the kind, and returns warnings. */
    List<String> check(Input running, ReleaseSpec spec, PodTemplateSpec wanted, Problems problems);
}
