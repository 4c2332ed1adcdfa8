package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.SurgeLimits;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of preflight in one cluster. */
public sealed interface PreflightResult {

    /** The cluster's name. */
    String cluster();

    /**
     * The release can start.
     *
     * @param stable the app's workload as read from the cluster
     * @param template the new template as the API server admitted it
     * @param autoscaler the app's autoscalers
     * @param limits the limits on the number of pods that apply in this cluster
     * @param unproven a warning for each condition that could not be verified but does not block the release
     * @param routes the routes and Services that the release would change
     * @param journal the release's changes to other objects, if it has any
     */
    record Ready(
            String cluster,
            HasMetadata stable,
            PodTemplateSpec template,
            Autoscalers autoscaler,
            Limits limits,
            List<String> unproven,
            List<String> routes,
            Optional<Journal> journal)
            implements PreflightResult {
        public Ready {
            unproven = List.copyOf(unproven);
            routes = List.copyOf(routes);
        }

        /** Returns a copy with changes to other objects, and with additional warnings. */
        public Ready with(Optional<Journal> changes, List<String> warnings) {
            List<String> all = Stream.concat(unproven.stream(), warnings.stream())
                    .distinct()
                    .toList();
            return new Ready(cluster, stable, template, autoscaler, limits, all, routes, changes);
        }

        /** Returns a copy with the template that the API server admitted. */
        public Ready with(PodTemplateSpec admitted) {
            return new Ready(cluster, stable, admitted, autoscaler, limits, unproven, routes, journal);
        }
    }

    /** The cluster already runs the new version, so there is nothing to do. */
    record Done(String cluster, HasMetadata stable) implements PreflightResult {}

    /** A release is in progress in this cluster. Its state is in the labels of {@code stable}. */
    record InProgress(String cluster, HasMetadata stable) implements PreflightResult {}

    /**
     * The release must not start.
     *
     * @param problems all reasons for the rejection
     * @param stable the app's workload, or empty if it does not exist
     * @param namespace the Namespace to create, if its absence is the only problem found so far
     */
    record Refused(
            String cluster,
            List<String> problems,
            Optional<? extends HasMetadata> stable,
            Optional<HasMetadata> namespace)
            implements PreflightResult {
        public Refused(String cluster, List<String> problems, Optional<? extends HasMetadata> stable) {
            this(cluster, problems, stable, Optional.empty());
        }

        public Refused {
            problems = List.copyOf(problems);
        }
    }

    /** The cluster was unreachable or returned an unexpected error. */
    record NoResponse(String cluster, KubeException cause) implements PreflightResult {}

    /**
     * The pod count limits for one cluster.
     *
     * @param desired the desired replica count when the release started
     * @param surge whether the canary pods run in addition to the stable pods until the last batch
     * @param surgeLimits how many extra pods and how many unavailable pods are allowed
     * @param minReady how long a pod must be ready to count as available
     * @param maxReplicas the autoscaler's upper bound, or {@link Integer#MAX_VALUE} without an autoscaler
     */
    record Limits(int desired, boolean surge, SurgeLimits surgeLimits, Duration minReady, int maxReplicas) {

        /**
         * Returns the limits for a release in progress, using the given desired count and the capacity mode from the
         * labels. The live values cannot be used: during a release, {@code spec.replicas} is no longer the app's
         * desired count, and the autoscaler may have changed.
         */
        public Limits inProgress(HasMetadata stable, int pods) {
            String capacity = Workloads.label(stable, ReleaseLabels.CAPACITY);
            boolean isSurge = capacity.isEmpty() ? surge : capacity.equals("surge");
            Limits limits = new Limits(pods, isSurge, surgeLimits, minReady, maxReplicas);
            return Workloads.isLockedForRecreate(stable) ? limits.recreating() : limits;
        }

        /** Returns the limits for a Deployment that cannot run two versions. */
        public Limits recreating() {
            return new Limits(desired, false, SurgeLimits.RECREATE, minReady, maxReplicas);
        }
    }
}
