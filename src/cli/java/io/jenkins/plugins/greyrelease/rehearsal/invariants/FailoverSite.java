package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import java.util.Optional;
import java.util.stream.Stream;

/** One app in one simulated cluster, as the failover invariants see it. Reads the API server on each call. */
record FailoverSite(SimulatedApi api, String namespace, String name) {

    Optional<Deployment> deployment() {
        return api.find(Kind.DEPLOYMENT, namespace, name);
    }

    Optional<HorizontalPodAutoscaler> hpa() {
        return api.list(Kind.HPA, namespace, null).stream()
                .filter(hpa -> hpa.getSpec().getScaleTargetRef().getName().equals(name))
                .findFirst();
    }

    int desired() {
        return deployment().map(FailoverSite::desired).orElse(0);
    }

    /** During a release, a label holds the combined replicas of the stable and the canary Deployment. */
    static int desired(Deployment app) {
        return Math.max(Workloads.replicas(app), Workloads.number(app, ReleaseLabels.DESIRED, 0));
    }

    /** The number of ready pods that will remain. Pods beyond the desired count are about to be deleted. */
    int capacity() {
        return deployment()
                .map(app -> Math.min(desired(app), (int)
                        api.list(Kind.POD, namespace, app.getSpec().getSelector()).stream()
                                .filter(pod -> isOwn(pod) && PodState.active(pod) && PodState.ready(pod))
                                .count()))
                .orElse(0);
    }

    boolean isOwn(Pod pod) {
        return pod.getMetadata().getName().startsWith(name + "-");
    }

    /** Whether neither the Deployment nor its autoscaler has a label of a move. */
    boolean isAtRest() {
        return Stream.<HasMetadata>concat(deployment().stream(), hpa().stream())
                .allMatch(object -> FailoverLabels.state(object).isEmpty());
    }

    boolean hasGuest(String home) {
        return deployment().filter(app -> FailoverLabels.hasGuest(app, home)).isPresent();
    }
}
