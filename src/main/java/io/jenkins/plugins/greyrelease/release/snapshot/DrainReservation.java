package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Pods of an app that the drain of a node is about to evict, in labels on the app's Deployments: releases and drains
 * share one budget.
 *
 * <p>A release lowers capacity by writing a Deployment under the resourceVersion of a live read; an eviction has no
 * such guard. So a drain first writes its reservation to every Deployment of the app, stable and canary, each under the
 * resourceVersion it read. Whichever of the two writes comes first changes the resourceVersion, and the other is
 * decided again: the release counts reserved pods as gone, the drain counts what the release leaves. After its last
 * reservation the drain reads once more before it evicts. It removes the reservations when the ReplicaSets have created
 * new pods, since until then their controller may not have seen that pods are gone.
 *
 * <p>Worked example: 10 wanted, maxUnavailable 0, stable 10 and canary 1, all available: one pod is to spare. The
 * release would scale stable to 9, the drain evict one pod; both together would leave 9. If the drain's reservation of
 * 1 comes first, the release's write gets CONFLICT; it reads again and must keep 10 + 1, so stable stays at 10. If the
 * release comes first, the reservation gets CONFLICT, the drain finds 9 + 1 − 10 = 0 to spare, and waits.
 *
 * <p>A drain that died leaves its reservation. A release removes one that did not change for {@link #STALE}. A living
 * drain evicts only within {@link #FRESH} after it has read its reservation, so it never evicts without one.
 *
 * @param pods how many, 1 or more
 * @param by the maintenance that reserved them
 */
public record DrainReservation(int pods, String by) {
    /** A reservation that did not change for this long, on a monotonic clock, belongs to a dead drain. */
    public static final Duration STALE = Duration.ofMinutes(10);

    /** For how long a drain may evict after it has read its reservation. */
    public static final Duration FRESH = Duration.ofSeconds(60);

    /** The reservation on a workload; empty if there is none, or it is not a number. */
    public static Optional<DrainReservation> on(HasMetadata workload) {
        int pods = Workloads.number(workload, ReleaseLabels.DRAINED, 0);
        return pods > 0
                ? Optional.of(new DrainReservation(pods, Workloads.label(workload, ReleaseLabels.DRAINED_BY)))
                : Optional.empty();
    }

    /** The workload with this reservation in place of any other. */
    public <T extends HasMetadata> T put(T workload) {
        Map<String, String> labels = labels(workload);
        labels.put(ReleaseLabels.DRAINED, Integer.toString(pods));
        labels.put(ReleaseLabels.DRAINED_BY, by);
        return with(workload, labels);
    }

    /** The workload without a reservation. */
    public static <T extends HasMetadata> T off(T workload) {
        Map<String, String> labels = labels(workload);
        labels.remove(ReleaseLabels.DRAINED);
        labels.remove(ReleaseLabels.DRAINED_BY);
        return with(workload, labels);
    }

    /** Removes a reservation of a dead drain. */
    public static Optional<RolloutAction> stale(RolloutView view) {
        if (view.claimed() == 0 || view.idle().compareTo(STALE) < 0) {
            return Optional.empty();
        }
        Optional<? extends HasMetadata> canary = view.canary().filter(each -> on(each).isPresent());
        HasMetadata claimed = on(view.stable()).isPresent() ? view.stable() : canary.orElseThrow();
        return Optional.of(new WorkloadEdit(view.kind(), claimed)
                .without(ReleaseLabels.DRAINED)
                .without(ReleaseLabels.DRAINED_BY)
                .write("take off what maintenance " + on(claimed).orElseThrow().by() + " had claimed of "
                        + view.terms().app() + ": it has not moved for " + Durations.brief(STALE)));
    }

    /** What a wait says about a reservation; empty if there is none. */
    public static String words(RolloutView view) {
        return view.claimed() == 0
                ? ""
                : "; " + CountText.of(view.claimed(), "pod") + " are claimed by node maintenance " + view.claimant();
    }

    private static Map<String, String> labels(HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? new LinkedHashMap<>() : new LinkedHashMap<>(labels);
    }

    private static <T extends HasMetadata> T with(T workload, Map<String, String> labels) {
        return ObjectShape.with(workload, "metadata", ObjectShape.with(workload.getMetadata(), "labels", labels));
    }
}
