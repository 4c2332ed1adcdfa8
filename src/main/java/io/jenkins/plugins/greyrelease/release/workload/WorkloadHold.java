package io.jenkins.plugins.greyrelease.release.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import java.time.Duration;
import java.util.Optional;

/** Stops a workload from replacing its pods while another tool changes its pod template. */
public interface WorkloadHold {

    /** Returns a copy of the workload with or without the hold. */
    HasMetadata set(HasMetadata workload, boolean held);

    boolean isSet(HasMetadata workload);

    /** Whether the workload's controller has seen the latest change. */
    boolean isObserved(HasMetadata workload);

    /** Returns the field that would replace the hold when a tool applies one manifest over another. */
    Optional<String> conflict(JsonNode before, JsonNode after);

    /** Whether a rollback has to start pods of the old version, because some were already replaced. */
    boolean mustStartOldPods(RolloutView view);

    /** Whether the hold leaves some pods to the controller, which would replace them when the template changes. */
    default boolean isPartial(HasMetadata workload) {
        return false;
    }

    /** Whether old pods are missing in a rollback, and either will not come or have not come for this long. */
    boolean lacksOldPods(RolloutView view, Duration patience);

    /** Tells a user how to lift the hold, as an imperative. */
    String describeLift(HasMetadata workload);

    /** Describes how the hold has stopped protecting the old pods, if it has. The text follows the workload's name. */
    Optional<String> breach(RolloutView view);

    /** Describes why the version that a tool has applied cannot be released in batches, if there is a reason. */
    Optional<String> obstacle(RolloutView view);
}
