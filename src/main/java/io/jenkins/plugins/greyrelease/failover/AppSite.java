package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.failover.Placement.Guest;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.deployment.Deployments;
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

    /** The app's total replicas in this cluster. During a release, the stable Deployment has only some of them. */
    int desired() {
        return Math.max(replicas(), Workloads.number(deployment, ReleaseLabels.DESIRED, 0));
    }

    /** The available pods that will stay, according to the status; 0 while the status describes an earlier spec. */
    int available() {
        DeploymentStatus status = deployment.getStatus();
        return status == null || !Deployments.observed(deployment)
                ? 0
                : Math.min(replicas(), Objects.requireNonNullElse(status.getAvailableReplicas(), 0));
    }

    /** The failover state stored in the Deployment's labels. */
    Placement recorded() {
        return MoveLabels.read(cluster, deployment, hpa.isPresent());
    }

    /**
     * The recorded state, plus the pods that a user or an autoscaler has added since. Removed pods do not change the
     * state: a GitOps reset removes the guest pods, and that must not reduce the cluster's own baseline.
     */
    Placement observed() {
        Placement state = recorded();
        int beyondGuests = desired() - state.guestPods();
        if (!scalesOnlyForGuests(state)) {
            return state.withBaseline(Math.max(state.baseline(), beyondGuests));
        }
        // At its minimum, the autoscaler does not show how many pods the load needs.
        if (beyondGuests <= 0 || desired() <= GuestMinimum.current(hpa.orElseThrow())) {
            return state;
        }
        String home = state.guests().firstKey();
        Guest guest = state.guests().get(home);
        return state.withGuest(home, guest.withPods(guest.pods() + beyondGuests));
    }

    /** The sizes of the shares that have pods in this cluster, by home cluster. */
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

    /** Whether the autoscaler still has the minimum of a move that the Deployment no longer records. */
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
