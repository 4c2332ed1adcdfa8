package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The apps of a namespace at one moment. An app is a workload, together with its canary if it has one. */
final class NamespaceApps {
    private record Member(String app, Map<String, String> labels, boolean ready) {}

    private final List<Member> members = new ArrayList<>();
    private final Map<String, Deployment> deployments = new HashMap<>();
    /** Names of the apps that are being released, by the ID of their release. */
    private final Map<String, String> releasing = new TreeMap<>();

    NamespaceApps(SimulatedApi api, String namespace) {
        for (Deployment each : api.list(Kind.DEPLOYMENT, namespace, null)) {
            String release = AppView.label(each, ReleaseLabels.RELEASE);
            if (!"canary".equals(AppView.label(each, ReleaseLabels.TRACK))) {
                deployments.put(each.getMetadata().getName(), each);
                if (release != null) {
                    // A release changes routes only for its app, not for the Deployments that are released with it.
                    String leader = AppView.label(each, ReleaseLabels.LEADER);
                    releasing.put(release, leader == null ? each.getMetadata().getName() : leader);
                }
            }
        }
        Map<String, String> appOfSet = new HashMap<>();
        for (ReplicaSet set : api.list(Kind.REPLICA_SET, namespace, null)) {
            String app = appOf(set);
            appOfSet.put(set.getMetadata().getUid(), app);
            if (releasing.containsValue(app)) {
                // A version without pods still belongs to its app.
                members.add(new Member(
                        app, set.getSpec().getTemplate().getMetadata().getLabels(), false));
            }
        }
        for (Pod pod : api.list(Kind.POD, namespace, null)) {
            OwnerReference owner = OwnerReferences.controllerOf(pod);
            if (pod.getMetadata().getDeletionTimestamp() == null) {
                String app = owner == null ? name(pod) : appOfSet.getOrDefault(owner.getUid(), owner.getName());
                Map<String, String> labels =
                        Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
                members.add(new Member(app, labels, PodQueries.isReady(pod)));
            }
        }
    }

    /**
     * Returns the app that a ReplicaSet belongs to. If no stable Deployment owns the ReplicaSet, the app is found by
     * its selector. This fallback is needed for the canary's ReplicaSet, which briefly has no owner while it is handed
     * over to the stable Deployment.
     */
    private String appOf(ReplicaSet set) {
        OwnerReference owner = OwnerReferences.controllerOf(set);
        if (owner != null && deployments.containsKey(owner.getName())) {
            return owner.getName();
        }
        Map<String, String> labels = set.getSpec().getTemplate().getMetadata().getLabels();
        return releasing.values().stream()
                .filter(deployments::containsKey)
                .filter(app -> Selector.matches(deployments.get(app).getSpec().getSelector(), labels))
                .findFirst()
                .orElse(name(set));
    }

    private static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }

    /** Returns the apps whose pods match this Service selector. An empty selector matches no app. */
    Set<String> selectedBy(Map<String, String> selector) {
        Set<String> apps = new TreeSet<>();
        for (Member member : members) {
            if (selects(selector, member.labels())) {
                apps.add(member.app());
            }
        }
        return apps;
    }

    boolean hasReadyPod(Map<String, String> selector) {
        return members.stream().anyMatch(member -> member.ready() && selects(selector, member.labels()));
    }

    static boolean selects(Map<String, String> selector, Map<String, String> labels) {
        return !selector.isEmpty() && labels != null && labels.entrySet().containsAll(selector.entrySet());
    }

    /** Names of the apps that are being released, by the ID of their release. */
    Map<String, String> releasing() {
        return releasing;
    }
}
