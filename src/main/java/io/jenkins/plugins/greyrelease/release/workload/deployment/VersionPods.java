package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.snapshot.RevisionPods;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The pods of one side, counted. Pods that are being deleted or have ended never count.
 *
 * @param sets the side's ReplicaSets
 * @param pods the side's pods that are there
 * @param spec {@code spec.replicas} of the ReplicaSets together
 * @param ready pods that are ready
 * @param available pods that are ready long enough and serve
 * @param restarts of all containers
 */
public record VersionPods(List<ReplicaSet> sets, List<Pod> pods, int spec, int ready, int available, int restarts)
        implements RevisionPods {
    public VersionPods {
        sets = List.copyOf(sets);
        pods = List.copyOf(pods);
    }

    /**
     * Counts. The ReplicaSet's {@code availableReplicas} says whether pods have been ready for long enough: it goes by
     * the cluster's clock, which may differ from ours.
     *
     * @param serving names of the pods that endpoints report ready; empty where no Service selects them
     */
    public static VersionPods of(List<ReplicaSet> sets, List<Pod> pods, Optional<Set<String>> serving) {
        List<Pod> active = new ArrayList<>();
        int ready = 0;
        int serve = 0;
        int failures = 0;
        for (Pod pod : pods) {
            if (PodState.active(pod)) {
                active.add(pod);
                failures += PodState.failures(pod);
                if (PodState.ready(pod)) {
                    ready++;
                    serve += serving.isEmpty()
                                    || serving.get().contains(pod.getMetadata().getName())
                            ? 1
                            : 0;
                }
            }
        }
        int spec = 0;
        int longEnough = 0;
        for (ReplicaSet set : sets) {
            spec += Workloads.replicas(set);
            longEnough += availableIn(set);
        }
        return new VersionPods(sets, active, spec, ready, Math.min(serve, longEnough), failures);
    }

    /**
     * Changes only if another ReplicaSet of this version has more available pods, as after a
     * {@code kubectl rollout restart} of the stable Deployment.
     */
    @Override
    public Optional<String> hash(Optional<String> current) {
        int availableInCurrent = sets.stream()
                .filter(set -> current.equals(Optional.of(Deployments.hash(set))))
                .mapToInt(VersionPods::availableIn)
                .sum();
        return sets.stream()
                .filter(set -> set.getMetadata().getDeletionTimestamp() == null)
                .max(Comparator.comparingInt(VersionPods::availableIn)
                        .thenComparingInt(Workloads::replicas)
                        .thenComparingLong(Deployments::revision))
                .filter(set -> current.isEmpty() || availableIn(set) > availableInCurrent)
                .map(Deployments::hash)
                .or(() -> current);
    }

    /** Pods that are there, ready or not. */
    public int active() {
        return pods.size();
    }

    /**
     * How many pods can be scaled away without losing a ready one: a ReplicaSet first drops pods that it has not
     * created yet, then deletes those that are not ready. Of 4 asked for, 3 there and 2 ready: 2.
     *
     * @param asked pods that the side's Deployment asks for
     */
    public int idle(int asked) {
        return Math.max(0, asked - ready);
    }

    /**
     * Whether the side has no pods and will get none: its ReplicaSets are at zero, their controller has seen that, and
     * any pod left is being deleted.
     */
    public boolean gone() {
        return active() == 0 && spec == 0 && sets.stream().allMatch(VersionPods::emptied);
    }

    /** Whether the ReplicaSet says that it has no pods. */
    public static boolean emptied(ReplicaSet set) {
        Integer replicas = set.getStatus() == null ? null : set.getStatus().getReplicas();
        return replicas == null || replicas == 0;
    }

    /** The available pods in the status of a ReplicaSet. */
    public static int availableIn(ReplicaSet set) {
        Integer available = set.getStatus() == null ? null : set.getStatus().getAvailableReplicas();
        return available == null ? 0 : available;
    }
}
