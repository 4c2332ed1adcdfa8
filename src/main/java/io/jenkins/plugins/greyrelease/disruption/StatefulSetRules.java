package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.disruption.budget.Budget;
import io.jenkins.plugins.greyrelease.disruption.budget.Budgets;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.PauseReason;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which ready pods a drain can evict without colliding with the release of a StatefulSet. A release replaces
 * pods without the eviction API, so the status of a PodDisruptionBudget shows a replacement only some time later. These
 * rules therefore count the pods, and count an announced pod as gone.
 *
 * @param sets the StatefulSets of one namespace
 * @param pods the pods of that namespace
 */
record StatefulSetRules(List<StatefulSet> sets, List<Pod> pods, Budgets budgets) {

    /**
     * The pods that can be evicted together.
     *
     * @param reason why another pod must wait; empty if no pod must wait
     */
    record Selection(List<Pod> pods, String reason) {}

    /** Returns the StatefulSets that own one of the ready candidates or share a budget with it, sorted by name. */
    List<StatefulSet> affectedBy(List<Pod> candidates) {
        return sets.stream()
                .filter(set -> candidates.stream().anyMatch(pod -> DrainedPods.ready(pod) && isAffected(set, pod)))
                .sorted(Comparator.comparing(set -> set.getMetadata().getName()))
                .toList();
    }

    private boolean isAffected(StatefulSet set, Pod pod) {
        return Workloads.owns(set, pod) || budgets.covering(pod).stream().anyMatch(budget -> budget.covers(set, pods));
    }

    /** Selects as many candidates as possible. Evicting a pod that is not ready takes nothing from a budget. */
    Selection select(List<Pod> candidates) {
        List<Pod> selected = new ArrayList<>();
        String reason = "";
        for (Pod pod : candidates) {
            Optional<String> obstacle = obstacle(pod, selected);
            if (obstacle.isEmpty()) {
                selected.add(pod);
            } else if (reason.isEmpty()) {
                reason = obstacle.get();
            }
        }
        return new Selection(selected, reason);
    }

    private Optional<String> obstacle(Pod pod, List<Pod> selected) {
        List<StatefulSet> affected = affectedBy(List.of(pod));
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        List<StatefulSet> locked =
                affected.stream().filter(StatefulSetRules::isLocked).toList();
        Set<String> gone = new HashSet<>();
        selected.forEach(each -> gone.add(uid(each)));
        for (StatefulSet set : locked) {
            Optional<String> obstacle = releaseObstacle(set, pod, gone);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        gone.add(uid(pod));
        locked.forEach(set -> gone.add(Workloads.label(set, ReleaseLabels.REPLACING)));
        return budgets.covering(pod).stream()
                .flatMap(budget -> shortage(budget, gone).stream())
                .findFirst()
                .map(text -> locked.stream()
                        .map(set -> ". It also covers the pods of " + release(set) + advice(set))
                        .collect(Collectors.joining("", text, "")));
    }

    private Optional<String> releaseObstacle(StatefulSet set, Pod pod, Set<String> gone) {
        if (!WorkloadFields.isObserved(set)) {
            // The controller can still act on an earlier partition, whose announcement a rollback has withdrawn.
            return Optional.of("the StatefulSet controller has not yet observed the last change by " + release(set));
        }
        if (!Workloads.owns(set, pod)) {
            return Optional.empty();
        }
        List<Pod> own = pods.stream().filter(each -> Workloads.owns(set, each)).toList();
        Optional<Pod> announced = own.stream()
                .filter(each -> uid(each).equals(Workloads.label(set, ReleaseLabels.REPLACING)))
                .findFirst();
        if (announced.isPresent()) {
            return Optional.of(release(set) + " is replacing pod "
                    + announced.get().getMetadata().getName() + advice(set));
        }
        long ready = own.stream().filter(each -> isHealthy(each, gone)).count();
        // After a scale-down, a surplus pod that is ready must not hide a pod that is not ready.
        int wanted = Math.max(own.size(), Workloads.replicas(set));
        return ready >= wanted
                ? Optional.empty()
                : Optional.of(release(set) + " allows only one unavailable pod, and " + ready + " of " + wanted
                        + " pods are ready" + advice(set));
    }

    private Optional<String> shortage(Budget budget, Set<String> gone) {
        String named = "PodDisruptionBudget " + budget.name();
        Optional<Budget.Status> status = budget.currentStatus();
        if (status.isEmpty()) {
            return Optional.of("Kubernetes has not yet updated the status of " + named);
        }
        long left = pods.stream()
                .filter(each -> budget.covers(each.getMetadata().getLabels()) && isHealthy(each, gone))
                .count();
        if (left < status.get().needed()) {
            return Optional.of(named + " requires " + CountText.of(status.get().needed(), "healthy pod")
                    + ", and the eviction would leave " + left);
        }
        return status.get().allowed() > 0 ? Optional.empty() : Optional.of(named + " currently allows no eviction");
    }

    private static boolean isHealthy(Pod pod, Set<String> gone) {
        return PodState.active(pod) && PodState.ready(pod) && !gone.contains(uid(pod));
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    static boolean isLocked(HasMetadata workload) {
        return !Workloads.label(workload, ReleaseLabels.RELEASE).isEmpty();
    }

    /** Names the release that has locked a workload. */
    static String release(HasMetadata workload) {
        return "release " + Workloads.label(workload, ReleaseLabels.RELEASE) + " of " + Workloads.named(workload)
                + " in " + workload.getMetadata().getNamespace();
    }

    /** Returns a sentence to append to a reason. The labels do not show whether a release's process is alive. */
    static String advice(HasMetadata workload) {
        return PauseReason.read(Workloads.label(workload, ReleaseLabels.PAUSED))
                .map(pause -> ". The release is " + pause.describe() + ". Resume it or roll it back")
                .orElse(". If the release is no longer running, run it again or roll it back");
    }
}
