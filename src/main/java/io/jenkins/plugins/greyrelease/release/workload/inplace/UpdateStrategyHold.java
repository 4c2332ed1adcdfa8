package io.jenkins.plugins.greyrelease.release.workload.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadHold;
import java.time.Duration;
import java.util.Optional;

/** Holds a StatefulSet or DaemonSet by changing its update strategy. */
abstract class UpdateStrategyHold implements WorkloadHold {
    static final String ON_DELETE = "OnDelete";
    static final String ROLLING_UPDATE = "RollingUpdate";

    /** Returns a copy with a hold under which each deleted pod comes back with the current pod template. */
    abstract HasMetadata forDeletion(HasMetadata workload);

    /** Describes a strategy that keeps the controller from updating all pods, whoever has set it. */
    abstract Optional<String> restriction(HasMetadata workload);

    static boolean isOnDelete(HasMetadata workload) {
        Object strategy = WorkloadFields.spec(workload, "updateStrategy");
        return strategy != null && ON_DELETE.equals(ObjectShape.get(strategy, "type"));
    }

    static HasMetadata withStrategy(HasMetadata workload, Object strategy) {
        return WorkloadFields.withSpec(workload, "updateStrategy", strategy);
    }

    /** Whether a tool deletes this field, because only the earlier manifest has it. */
    static boolean isDropped(JsonNode before, JsonNode after, String pointer) {
        return !before.at(pointer).isMissingNode() && after.at(pointer).isMissingNode();
    }

    static boolean isDeclared(JsonNode before, JsonNode after, String pointer) {
        return !before.at(pointer).isMissingNode() || !after.at(pointer).isMissingNode();
    }

    static String text(IntOrString amount) {
        return String.valueOf(amount.getValue());
    }

    @Override
    public boolean isObserved(HasMetadata workload) {
        return WorkloadFields.isObserved(workload);
    }

    @Override
    public boolean mustStartOldPods(RolloutView view) {
        return ((InPlaceView) view).hasLeftOrigin();
    }

    @Override
    public boolean lacksOldPods(RolloutView view, Duration patience) {
        return view.oldPods().available() < view.desired() && view.idle().compareTo(patience) >= 0;
    }

    @Override
    public String describeLift(HasMetadata workload) {
        return "give " + Workloads.named(workload) + " the strategy RollingUpdate for all pods";
    }

    @Override
    public Optional<String> breach(RolloutView view) {
        return isSet(view.stable())
                ? Optional.empty()
                : Optional.of("got another update strategy, so Kubernetes replaces its pods without batches");
    }

    @Override
    public Optional<String> obstacle(RolloutView view) {
        return Optional.empty();
    }
}
