package io.jenkins.plugins.greyrelease.step.gate;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.List;

/** Pods for {@code metricGate} tests: two of the old version, one of the new version, and one of another app. */
final class CountedPods {
    private CountedPods() {}

    static List<Pod> at(Instant now) {
        return List.of(
                pod("cart-79445f78-abcde", "cart:v1", now),
                pod("cart-79445f78-fghij", "cart:v1", now),
                pod("cart-x7f2a-86b9c8f58f-klmno", "cart:v2", now),
                pod("cart-admin-5c9f7d4b6-pqrst", "admin:v1", now));
    }

    /** Creates a pod that started 30 seconds before {@code now}. */
    static Pod pod(String name, String image, Instant now) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withCreationTimestamp(now.minusSeconds(30).toString())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withImage(image)
                .endContainer()
                .endSpec()
                .build();
    }
}
