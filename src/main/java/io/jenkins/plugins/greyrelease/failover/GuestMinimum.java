package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives the minReplicas of a HorizontalPodAutoscaler from the minimum that its owner set and the app's
 * {@link Placement}. Traffic arrives only after the pods have started, so without a higher minimum the autoscaler would
 * remove the new pods first.
 */
public final class GuestMinimum {

    /** Label: the minimum that the owner set. */
    private static final String OWN = "failover.grey-release/min";

    /**
     * Label: the minimum that the failover wrote. If the spec differs from it, the owner has set a new minimum since.
     */
    private static final String RAISED = "failover.grey-release/raised";

    private GuestMinimum() {}

    /** The minimum that is needed in this state, given the owner's minimum. It may exceed the maximum. */
    public static int needed(int own, Placement state) {
        int withGuests = state.ownPods() > 0 ? own + state.guestPods() : Math.max(own, state.guestPods());
        // While pods arrive, the load per pod is low, and the autoscaler would also remove the cluster's own pods.
        return state.claims().isEmpty() ? withGuests : Math.max(withGuests, state.required());
    }

    /**
     * Returns the autoscaler with a new owner's minimum. If a minimum is recorded in the labels, the new value replaces
     * it.
     */
    public static HorizontalPodAutoscaler withOwn(HorizontalPodAutoscaler hpa, int own, Placement state) {
        return derived(hpa, own, state, isRaised(hpa));
    }

    private static HorizontalPodAutoscaler derived(
            HorizontalPodAutoscaler hpa, int own, Placement state, boolean keepsLabels) {
        int minimum = Math.min(needed(own, state), hpa.getSpec().getMaxReplicas());
        Map<String, String> labels =
                new TreeMap<>(Objects.requireNonNullElse(hpa.getMetadata().getLabels(), Map.of()));
        labels.keySet().removeAll(Set.of(OWN, RAISED));
        if (keepsLabels || !state.guests().isEmpty() || minimum != own) {
            labels.put(OWN, Integer.toString(own));
            labels.put(RAISED, Integer.toString(minimum));
        }
        return new HorizontalPodAutoscalerBuilder(hpa)
                .editMetadata()
                .withLabels(labels)
                .endMetadata()
                .editSpec()
                .withMinReplicas(minimum)
                .endSpec()
                .build();
    }

    /** Returns the autoscaler updated for this state; empty if no update is needed. */
    public static Optional<HorizontalPodAutoscaler> write(HorizontalPodAutoscaler hpa, Placement state) {
        return Optional.of(derived(hpa, own(hpa), state, false))
                .filter(wanted -> current(wanted) != current(hpa)
                        || !Workloads.label(wanted, OWN).equals(Workloads.label(hpa, OWN)));
    }

    /** Whether the minimum was derived for a failover, and has to be restored. */
    public static boolean isRaised(HorizontalPodAutoscaler hpa) {
        return !Workloads.label(hpa, OWN).isEmpty();
    }

    static int current(HorizontalPodAutoscaler hpa) {
        return Objects.requireNonNullElse(hpa.getSpec().getMinReplicas(), 1);
    }

    /** The minimum that the owner set. */
    public static int own(HorizontalPodAutoscaler hpa) {
        String own = Workloads.label(hpa, OWN);
        String raised = Workloads.label(hpa, RAISED);
        // Format 2 did not record the minimum that it wrote.
        boolean isUnchanged = raised.isEmpty() || raised.equals(Integer.toString(current(hpa)));
        return isUnchanged && own.matches("\\d{1,9}") ? Integer.parseInt(own) : current(hpa);
    }
}
