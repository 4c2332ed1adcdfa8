package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.snapshot.PodDiagnosis;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the workloads of an environment are ready for tests. */
final class Readiness {

    private Readiness() {}

    /** Describes each workload that is not ready, with the reason if one is known. */
    static List<String> waiting(List<HasMetadata> workloads, List<Pod> pods) {
        return workloads.stream()
                .filter(each -> !isReady(each))
                .map(each -> Workloads.named(each)
                        + (each instanceof Job ? " has not completed" : " is not ready")
                        + reason(each, pods).map(text -> " (" + text + ")").orElse(""))
                .toList();
    }

    static boolean hasFailed(HasMetadata workload) {
        return condition(workload, "Failed").isPresent();
    }

    private static boolean isReady(HasMetadata workload) {
        if (workload instanceof Job) {
            return condition(workload, "Complete").isPresent();
        }
        JsonNode object = Json.valueToTree(workload);
        JsonNode status = object.path("status");
        return status.path("observedGeneration").asLong()
                        >= object.at("/metadata/generation").asLong()
                && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                        .allMatch(count -> status.path(count).asInt() == Workloads.replicas(workload));
    }

    private static Optional<String> reason(HasMetadata workload, List<Pod> pods) {
        LabelSelector selector = Selector.of(Contents.podLabels(Json.valueToTree(workload)));
        return condition(workload, "ReplicaFailure")
                .or(() -> condition(workload, "Failed"))
                .or(() -> pods.stream()
                        .filter(pod -> PodState.active(pod)
                                && Selector.matches(selector, pod.getMetadata().getLabels()))
                        .flatMap(pod -> PodDiagnosis.of(pod).stream())
                        .findFirst())
                .map(Printable::line);
    }

    /** Returns the message of a condition that is true. */
    private static Optional<String> condition(HasMetadata workload, String type) {
        return Json.elements(Json.<JsonNode>valueToTree(workload).at("/status/conditions"))
                .filter(each -> each.path("type").asText().equals(type)
                        && each.path("status").asText().equals("True"))
                .map(each -> each.path("message").asText())
                .findFirst();
    }
}
