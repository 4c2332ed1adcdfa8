package io.jenkins.plugins.greyrelease.release.workload.inplace;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategy;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import java.util.Objects;
import java.util.Optional;

/** Holds a DaemonSet with the strategy {@code OnDelete}. Its {@code rollingUpdate} settings can stay as they are. */
final class DaemonSetHold extends UpdateStrategyHold {

    @Override
    public HasMetadata set(HasMetadata workload, boolean held) {
        DaemonSetUpdateStrategy own = Objects.requireNonNullElseGet(
                ((DaemonSet) workload).getSpec().getUpdateStrategy(), DaemonSetUpdateStrategy::new);
        return withStrategy(workload, ObjectShape.with(own, "type", held ? ON_DELETE : ROLLING_UPDATE));
    }

    @Override
    HasMetadata forDeletion(HasMetadata workload) {
        return set(workload, true);
    }

    @Override
    public boolean isSet(HasMetadata workload) {
        return isOnDelete(workload);
    }

    @Override
    Optional<String> restriction(HasMetadata workload) {
        return Optional.of("the update strategy OnDelete").filter(text -> isOnDelete(workload));
    }

    @Override
    public Optional<String> conflict(JsonNode before, JsonNode after) {
        if (isDeclared(before, after, "/spec/updateStrategy/type")) {
            return Optional.of("spec.updateStrategy.type");
        }
        return Optional.of("spec.updateStrategy").filter(field -> isDropped(before, after, "/spec/updateStrategy"));
    }
}
