package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.apiserver.TemplateGeneration;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.TemplatePods;
import io.jenkins.plugins.greyrelease.simulator.controllers.history.History;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodePin;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** One generation of a DaemonSet's spec. Decides which nodes are eligible, and builds their pods. */
final class DaemonTemplate {
    private static final String GENERATION_LABEL = "pod-template-generation";
    private static final Set<String> NO_SCHEDULE = Set.of("NoSchedule");
    private static final Set<String> NO_EXECUTE = Set.of("NoExecute");

    private final DaemonSet set;
    private final String hash;
    private final String generation;
    private final Pod prototype;

    DaemonTemplate(DaemonSet set, String hash) {
        this.set = set;
        this.hash = hash;
        this.generation = set.getMetadata().getAnnotations().get(TemplateGeneration.ANNOTATION);
        PodSpec spec = set.getSpec().getTemplate().getSpec();
        ObjectMeta metadata = TemplatePods.metadata(
                        Kind.DAEMON_SET, set, set.getSpec().getTemplate())
                .addToLabels(History.POD_LABEL, hash)
                .addToLabels(GENERATION_LABEL, generation)
                .build();
        this.prototype = new Pod("v1", "Pod", metadata, ObjectShape.with(spec, "tolerations", tolerations(spec)), null);
    }

    /** Whether this object is still valid for the given version of the DaemonSet. */
    boolean isFor(DaemonSet other, String otherHash) {
        return set.getMetadata().getUid().equals(other.getMetadata().getUid())
                && set.getMetadata().getGeneration().equals(other.getMetadata().getGeneration())
                && hash.equals(otherHash);
    }

    /** Whether an existing pod may stay on the node. */
    boolean mayStay(Node node) {
        String only = PodQueries.node(prototype);
        return (only.isEmpty() || only.equals(node.getMetadata().getName()))
                && NodeRules.selects(prototype, node)
                && NodeRules.untolerated(prototype, node, NO_EXECUTE) == null;
    }

    /** Whether the node should get a pod. A NotReady node gets none, because of its NoSchedule taint. */
    boolean shouldRun(Node node) {
        return mayStay(node) && NodeRules.untolerated(prototype, node, NO_SCHEDULE) == null;
    }

    Pod pod(String node) {
        return new Pod("v1", "Pod", prototype.getMetadata(), NodePin.pinned(prototype.getSpec(), node), null);
    }

    boolean isUpdated(Pod pod) {
        return hash.equals(History.revisionOf(pod))
                || generation.equals(pod.getMetadata().getLabels().get(GENERATION_LABEL));
    }

    int minReadySeconds() {
        return Objects.requireNonNullElse(set.getSpec().getMinReadySeconds(), 0);
    }

    boolean isRolling() {
        return set.getSpec().getUpdateStrategy().getType().equals("RollingUpdate");
    }

    /** Whether a rolling update starts a node's new pod before it deletes the old pod. */
    boolean surges() {
        return isRolling()
                && scaled(set.getSpec().getUpdateStrategy().getRollingUpdate().getMaxSurge(), 1) > 0;
    }

    /** The number of nodes that a rolling update may work on at once: maxSurge if set, or else maxUnavailable. */
    int concurrency(int desired) {
        RollingUpdateDaemonSet rolling = set.getSpec().getUpdateStrategy().getRollingUpdate();
        return scaled(surges() ? rolling.getMaxSurge() : rolling.getMaxUnavailable(), desired);
    }

    /** A percentage is rounded up. */
    private static int scaled(IntOrString amount, int total) {
        return amount.getIntVal() != null
                ? amount.getIntVal()
                : (Integer.parseInt(amount.getStrVal().replace("%", "")) * total + 99) / 100;
    }

    /** Adds the tolerations that every DaemonSet pod gets. They replace any time limit that the template sets. */
    private static List<Toleration> tolerations(PodSpec spec) {
        List<Toleration> all = new ArrayList<>(spec.getTolerations());
        List.of("not-ready", "unreachable").forEach(taint -> tolerate(all, taint, "NoExecute"));
        List.of("disk-pressure", "memory-pressure", "pid-pressure", "unschedulable")
                .forEach(taint -> tolerate(all, taint, "NoSchedule"));
        if (Boolean.TRUE.equals(spec.getHostNetwork())) {
            tolerate(all, "network-unavailable", "NoSchedule");
        }
        return List.copyOf(all);
    }

    private static void tolerate(List<Toleration> all, String taint, String effect) {
        Toleration wanted = new Toleration(effect, "node.kubernetes.io/" + taint, "Exists", null, null);
        all.replaceAll(each -> wanted.equals(ObjectShape.with(each, "tolerationSeconds", null)) ? wanted : each);
        if (!all.contains(wanted)) {
            all.add(wanted);
        }
    }
}
