package io.jenkins.plugins.greyrelease.disruption.budget;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An app that a PodDisruptionBudget can protect. The app is either a StatefulSet, or a Deployment together with the
 * canary Deployment of any release in progress.
 *
 * @param object the stable Deployment or the StatefulSet
 * @param isDeployment whether the app is a Deployment. A StatefulSet gets a PodDisruptionBudget only if the user names
 *     it, because the safe number of evictions depends on its quorum
 * @param selector matches the app's pods, including the canary pods
 * @param labels the labels of the current pod template
 * @param replicas the desired replicas, including the canary's. Kubernetes computes percentages from this number
 * @param minReplicas the autoscaler's minimum, or {@code replicas} if there is no autoscaler. The PodDisruptionBudget
 *     must still allow a drain at this size
 */
record GuardedApp(
        HasMetadata object,
        boolean isDeployment,
        LabelSelector selector,
        Map<String, String> labels,
        int replicas,
        int minReplicas) {

    /**
     * Returns the apps of a namespace, Deployments first and sorted by name. Objects that are being deleted are
     * omitted.
     */
    static List<GuardedApp> of(List<Deployment> deployments, List<StatefulSet> statefulSets) {
        List<GuardedApp> apps = new ArrayList<>();
        deployments.stream()
                .filter(GuardedApp::isNotDeleted)
                .filter(each -> stableOf(each, deployments).isEmpty())
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .forEach(each -> apps.add(of(each, deployments)));
        statefulSets.stream()
                .filter(GuardedApp::isNotDeleted)
                .sorted(Comparator.comparing(each -> each.getMetadata().getName()))
                .forEach(each -> apps.add(new GuardedApp(
                        each,
                        false,
                        each.getSpec().getSelector(),
                        labels(each.getSpec().getTemplate()),
                        Workloads.replicas(each),
                        Workloads.replicas(each))));
        return apps;
    }

    private static GuardedApp of(Deployment own, List<Deployment> all) {
        int canaries = all.stream()
                .filter(each -> stableOf(each, List.of(own)).isPresent())
                .mapToInt(Workloads::replicas)
                .sum();
        int replicas = Workloads.replicas(own) + canaries;
        return new GuardedApp(
                own, true, own.getSpec().getSelector(), labels(own.getSpec().getTemplate()), replicas, replicas);
    }

    /** Returns the stable Deployment if the given Deployment is a canary. */
    private static Optional<Deployment> stableOf(Deployment canary, List<Deployment> all) {
        String release = label(canary, ReleaseLabels.RELEASE);
        if (release == null || !Workloads.isCanary(canary)) {
            return Optional.empty();
        }
        return all.stream()
                .filter(each -> each != canary
                        && each.getMetadata().getName().equals(Workloads.app(canary))
                        && release.equals(label(each, ReleaseLabels.RELEASE)))
                .findFirst();
    }

    private static String label(HasMetadata object, String key) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? null : labels.get(key);
    }

    private static boolean isNotDeleted(HasMetadata object) {
        return object.getMetadata().getDeletionTimestamp() == null;
    }

    static Map<String, String> labels(PodTemplateSpec template) {
        return Optional.ofNullable(template.getMetadata())
                .map(ObjectMeta::getLabels)
                .orElse(Map.of());
    }

    /**
     * Returns a copy whose {@code minReplicas} is the given autoscaler minimum. A minimum of 0 is treated as 1, the
     * smallest size at which the app has pods. The minimum is ignored if the app currently has 0 replicas, because such
     * an app is not being autoscaled.
     */
    GuardedApp scaledTo(int minimum) {
        return new GuardedApp(
                object, isDeployment, selector, labels, replicas, replicas == 0 ? 0 : Math.max(1, minimum));
    }

    String name() {
        return object.getMetadata().getName();
    }

    WorkloadKind kind() {
        return isDeployment ? WorkloadKind.DEPLOYMENT : WorkloadKind.STATEFUL_SET;
    }

    /** Returns the value of the parameter {@code app} that selects this app. */
    String id() {
        return kind().app(name());
    }

    /** Whether the app must have a PodDisruptionBudget: the named app, or else every Deployment. */
    boolean isRequired(Optional<String> only) {
        return only.map(id()::equals).orElse(isDeployment);
    }

    /** Returns a name such as {@code deployment/cart}. */
    String title() {
        return (isDeployment ? "deployment/" : "statefulset/") + name();
    }

    /** Whether the pod belongs to this app. */
    boolean has(Pod pod) {
        return Selector.matches(selector, pod.getMetadata().getLabels());
    }
}
