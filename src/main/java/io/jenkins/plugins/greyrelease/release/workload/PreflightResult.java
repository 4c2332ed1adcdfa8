package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What preflight found in one cluster. */
public sealed interface PreflightResult {

    /** The cluster's name. */
    String cluster();

    /**
     * The release may begin.
     *
     * @param stable the app's workload as it was read
     * @param template the new template as the API server admitted it
     * @param autoscaler what scales the app
     * @param limits the numbers agreed for this cluster
     * @param unproven what could not be checked and does not stop the release, each in a sentence
     * @param routes the routes and Services that the release would change
     */
    record Ready(
            String cluster,
            HasMetadata stable,
            PodTemplateSpec template,
            Autoscalers autoscaler,
            Limits limits,
            List<String> unproven,
            List<String> routes)
            implements PreflightResult {
        public Ready {
            unproven = List.copyOf(unproven);
            routes = List.copyOf(routes);
        }

        /** The same result with the template that the API server admitted. */
        public Ready with(PodTemplateSpec admitted) {
            return new Ready(cluster, stable, admitted, autoscaler, limits, unproven, routes);
        }
    }

    /** The new version is what runs already; nothing to do here. */
    record Done(String cluster, HasMetadata stable) implements PreflightResult {}

    /** A release is under way here, its state is in {@code stable}'s labels. */
    record InProgress(String cluster, HasMetadata stable) implements PreflightResult {}

    /**
     * The release must not begin.
     *
     * @param problems every reason
     * @param stable the app's workload; empty if there is none
     */
    record Refused(String cluster, List<String> problems, Optional<? extends HasMetadata> stable)
            implements PreflightResult {
        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /** The cluster did not answer as it should. */
    record NoAnswer(String cluster, KubeException cause) implements PreflightResult {}

    /**
     * Numbers agreed for one cluster.
     *
     * @param desired pods wanted when it began
     * @param surge whether the canary is extra until the last batch
     * @param surgeLimits pods above and below desired at most
     * @param minReady how long a pod must be ready to count
     * @param maxReplicas the autoscaler's upper bound, {@link Integer#MAX_VALUE} without one
     */
    record Limits(int desired, boolean surge, SurgeLimits surgeLimits, Duration minReady, int maxReplicas) {

        /**
         * The numbers of a release that is under way. By then {@code spec.replicas} is no longer what the app wants,
         * and the autoscaler may have changed.
         */
        public Limits underWay(HasMetadata stable, int pods) {
            String capacity = Workloads.label(stable, ReleaseLabels.CAPACITY);
            boolean isSurge = capacity.isEmpty() ? surge : capacity.equals("surge");
            return new Limits(pods, isSurge, surgeLimits, minReady, maxReplicas);
        }
    }
}
