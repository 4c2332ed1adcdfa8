package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Maps pods to apps. A release's canary Deployment and the stable Deployment count as one app, which is named after the
 * stable Deployment.
 *
 * <p>A ReplicaSet without an owner is attributed to the Deployment whose selector matches it, because that Deployment
 * will adopt it. Such a ReplicaSet exists briefly at the end of a release, while its ownership is transferred from the
 * canary Deployment to the stable Deployment. The parked ReplicaSet of a held Deployment also has pods but no owner.
 *
 * <p>Immutable.
 */
public final class PodOwners {
    private final Map<String, Deployment> deployments;
    private final Map<String, ReplicaSet> replicaSets = new TreeMap<>();
    /** The app of each ReplicaSet that belongs to a Deployment. */
    private final Map<String, String> appOfSet = new TreeMap<>();

    private final Map<String, List<ReplicaSet>> setsOf = new TreeMap<>();

    /** @param deployments keyed by {@code namespace/name} */
    public PodOwners(Map<String, Deployment> deployments, Collection<ReplicaSet> replicaSets) {
        this.deployments = deployments;
        for (ReplicaSet each : replicaSets) {
            String namespace = each.getMetadata().getNamespace();
            String key = namespace + "/" + each.getMetadata().getName();
            this.replicaSets.put(key, each);
            owningDeployment(each).map(name -> stable(namespace, name)).ifPresent(app -> {
                appOfSet.put(key, app);
                setsOf.computeIfAbsent(app, k -> new ArrayList<>()).add(each);
            });
        }
    }

    /**
     * Returns the pod's app: {@code shop/cart} for a Deployment, {@code shop/StatefulSet/db} for another controller, or
     * {@code shop/Pod/x} for a pod without a controller. All Jenkins agents in a namespace form one app.
     */
    public String app(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        Optional<OwnerReference> owner = DrainedPods.controller(pod);
        if (owner.isEmpty() && JenkinsAgents.isAgent(pod)) {
            return JenkinsAgents.app(pod);
        } else if (owner.isEmpty()) {
            return namespace + "/Pod/" + pod.getMetadata().getName();
        }
        String app =
                isSet(owner.get()) ? appOfSet.get(namespace + "/" + owner.get().getName()) : null;
        return app != null
                ? app
                : namespace + "/" + owner.get().getKind() + "/" + owner.get().getName();
    }

    /**
     * Whether the pod definitely belongs to no Deployment. Such a pod can be evicted without a
     * {@link DrainReservation}. Returns false if the pod's ReplicaSet or Deployment is not in the cache, because the
     * watch event for that object may not have arrived yet.
     */
    boolean hasNoDeployment(Pod pod) {
        Optional<OwnerReference> owner = DrainedPods.controller(pod);
        if (owner.isEmpty() || !isSet(owner.get())) {
            return true;
        }
        String key = pod.getMetadata().getNamespace() + "/" + owner.get().getName();
        return replicaSets.containsKey(key) && !appOfSet.containsKey(key);
    }

    /** The ReplicaSets of a Deployment and of its canary. */
    List<ReplicaSet> setsOf(String app) {
        return setsOf.getOrDefault(app, List.of());
    }

    /** Returns the ReplicaSet if the app is a ReplicaSet without a Deployment, and otherwise empty. */
    Optional<ReplicaSet> set(String app) {
        return app.contains("/ReplicaSet/")
                ? Optional.ofNullable(replicaSets.get(app.replace("/ReplicaSet/", "/")))
                : Optional.empty();
    }

    private static boolean isSet(OwnerReference owner) {
        return "ReplicaSet".equals(owner.getKind());
    }

    /** Returns the name of the Deployment that owns or will adopt the ReplicaSet. */
    private Optional<String> owningDeployment(ReplicaSet set) {
        List<OwnerReference> owners = set.getMetadata().getOwnerReferences();
        if (owners.stream().anyMatch(each -> Boolean.TRUE.equals(each.getController()))) {
            return owners.stream()
                    .filter(each -> "Deployment".equals(each.getKind()))
                    .map(OwnerReference::getName)
                    .findFirst();
        }
        return deployments.values().stream()
                .filter(each -> each.getMetadata()
                        .getNamespace()
                        .equals(set.getMetadata().getNamespace()))
                .filter(each -> Selector.matches(
                                each.getSpec().getSelector(), set.getMetadata().getLabels())
                        || WorkloadStrategies.DEFAULT.revision(set).isOriginOf(each))
                .map(each -> each.getMetadata().getName())
                .findFirst();
    }

    private String stable(String namespace, String name) {
        Deployment deployment = deployments.get(namespace + "/" + name);
        return namespace + "/" + (deployment == null ? name : Workloads.app(deployment));
    }
}
