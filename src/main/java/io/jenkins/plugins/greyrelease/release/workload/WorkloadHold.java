package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import java.util.Optional;

/** Stops a workload from replacing its pods while another tool changes its pod template. */
public interface WorkloadHold {

    /** Returns a copy of the workload with or without the hold. */
    HasMetadata set(HasMetadata workload, boolean held);

    boolean isSet(HasMetadata workload);

    /** Whether the workload's controller has seen the latest change. */
    boolean isObserved(HasMetadata workload);

    /** Describes how the hold has stopped protecting the old pods, if it has. The text follows the workload's name. */
    Optional<String> breach(RolloutView view);

    /** Describes why the version that a tool has applied cannot be released in batches, if there is a reason. */
    Optional<String> obstacle(RolloutView view);
}
