package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.failover.Placement.Guest;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of an app in one cluster.
 *
 * @param hpa the HorizontalPodAutoscaler that scales the Deployment
 */
record AppSite(String cluster, Deployment deployment, Optional<HorizontalPodAutoscaler> hpa) {

    int replicas() {
        return Workloads.replicas(deployment);
    }

    /**
     * Returns the app's total replicas in this cluster. During a release, the replicas are split between the stable and
     * the canary Deployment.
     */
    int desired() {
        return Math.max(replicas(), Workloads.number(deployment, ReleaseLabels.DESIRED, 0));
    }

    /**
     * Returns the number of available pods according to the Deployment's status, but never more than the desired
     * replica count. Returns 0 if the status does not reflect the current spec yet.
     */
    int available() {
        DeploymentStatus status = deployment.getStatus();
        return status == null || !WorkloadFields.isObserved(deployment)
                ? 0
                : Math.min(replicas(), Objects.requireNonNullElse(status.getAvailableReplicas(), 0));
    }

    /** The failover state stored in the Deployment's labels. */
    Placement recorded() {
        return MoveLabels.read(cluster, deployment, hpa.isPresent());
    }

    /**
     * Returns the failover state from the labels, plus any pods that a user or an autoscaler has added since the labels
     * were written. If the Deployment has been scaled down since then, that change is ignored. For example, a GitOps
     * tool may reset the replicas and thereby remove the pods that a failover added. Such a reset must not reduce the
     * replica count that is recorded for the cluster's own pods.
     */
    Placement observed() {
        Placement state = recorded();
        int beyondGuests = desired() - state.guestPods();
        if (!scalesOnlyForGuests(state)) {
            return state.withBaseline(Math.max(state.baseline(), beyondGuests));
        }
        // While the autoscaler is at its minimum, the replica count does not show how many pods are needed for the
        // current load.
        if (beyondGuests <= 0 || desired() <= GuestMinimum.current(hpa.orElseThrow())) {
            return state;
        }
        String home = state.guests().firstKey();
        Guest guest = state.guests().get(home);
        return state.withGuest(home, guest.withPods(guest.pods() + beyondGuests));
    }

    /**
     * Returns the number of the app's pods in this cluster, grouped by home cluster. A pod's home cluster is the
     * cluster in which it ran before any failover. This cluster's own pods are listed under this cluster's name.
     */
    SortedMap<String, Integer> runningShares() {
        SortedMap<String, Integer> shares = new TreeMap<>();
        if (desired() == 0) {
            return shares;
        }
        Placement state = observed();
        state.guests().forEach((home, guest) -> shares.put(home, guest.pods()));
        boolean wasScaledUpAgain = desired() > state.guestPods() && !scalesOnlyForGuests(state);
        if (state.ownPods() > 0 || wasScaledUpAgain) {
            shares.put(cluster, state.baseline());
        }
        return shares;
    }

    /**
     * Whether the autoscaler's minReplicas is still raised for a failover, although the Deployment no longer has
     * failover labels.
     */
    boolean hasLeftoverMinimum() {
        return hpa.filter(GuestMinimum::isRaised).isPresent() && recorded().isAtRest();
    }

    /** The autoscaler's maxReplicas; unlimited if there is no autoscaler. */
    int maxReplicas() {
        return hpa.map(found -> found.getSpec().getMaxReplicas()).orElse(Integer.MAX_VALUE);
    }

    private boolean scalesOnlyForGuests(Placement state) {
        return hpa.isPresent() && state.ownPods() == 0 && !state.guests().isEmpty();
    }
}
