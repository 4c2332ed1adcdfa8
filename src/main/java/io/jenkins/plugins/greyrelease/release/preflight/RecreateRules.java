package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import java.util.stream.Stream;

/** Recognizes the Recreate strategy in the manifests and charts of a release. */
public final class RecreateRules {
    /** Ends each rejection of a Deployment that cannot run two versions. */
    public static final String ADVICE =
            "To accept downtime and stop all its pods before the new pods start, use canaryBatch with 'capacity' set to 'recreate'";

    private RecreateRules() {}

    static boolean hasRecreateStrategy(JsonNode workload) {
        return workload.at("/spec/strategy/type").asText().equals("Recreate");
    }

    /**
     * Returns the workloads that will have this strategy. Their own preflight otherwise sees only the live strategy.
     */
    static Stream<HasMetadata> withRecreateStrategy(Stream<ObjectPlanner.Planned> planned) {
        return planned.filter(each -> hasRecreateStrategy(each.change().after()))
                .map(ObjectPlanner.Planned::predicted);
    }
}
