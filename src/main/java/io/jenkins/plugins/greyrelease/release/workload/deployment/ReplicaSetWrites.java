package io.jenkins.plugins.greyrelease.release.workload.deployment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.ReplicaSetBuilder;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions.Propagation;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the writes that change ReplicaSets while the canary's ReplicaSet is handed over to the stable Deployment. Each
 * write is confirmed by an uncached read before it is sent.
 */
public final class ReplicaSetWrites {
    /**
     * The label value that temporarily detaches ("parks") a ReplicaSet. It replaces the values that the Deployment's
     * selector requires, so no Deployment selects the ReplicaSet.
     */
    private static final String PARKED_VALUE = "grey-release-parked";

    private ReplicaSetWrites() {}

    public static RolloutAction.Write stamp(ReplicaSet set, long revision) {
        ReplicaSet stamped = new ReplicaSetBuilder(set)
                .editMetadata()
                .addToAnnotations(Deployments.REVISION, Long.toString(revision))
                .endMetadata()
                .build();
        return update(set, stamped, "setting the revision of replicaset/" + name(set) + " to " + revision);
    }

    public static RolloutAction.Write park(ReplicaSet set, LabelSelector selector) {
        return update(
                set, parked(set, selector), "temporarily detaching replicaset/" + name(set) + " from its Deployment");
    }

    /**
     * Returns a detached ("parked") copy of the ReplicaSet. The labels that the Deployment's selector uses get a
     * different value, so that no Deployment adopts the ReplicaSet. The labels are changed rather than removed, because
     * admission policies can require them on every workload.
     */
    public static ReplicaSet parked(ReplicaSet set, LabelSelector selector) {
        Map<String, String> labels = set.getMetadata().getLabels() == null
                ? Map.of()
                : set.getMetadata().getLabels();
        Map<String, String> parkedLabels = new TreeMap<>(labels);
        Optional.ofNullable(selector.getMatchLabels())
                .orElse(Map.of())
                .keySet()
                .forEach(key -> parkedLabels.put(key, PARKED_VALUE));
        for (LabelSelectorRequirement each :
                Optional.ofNullable(selector.getMatchExpressions()).orElse(List.of())) {
            if (each.getOperator().equals("In")) {
                parkedLabels.put(each.getKey(), PARKED_VALUE);
            } else if (each.getOperator().equals("Exists")) {
                parkedLabels.remove(each.getKey());
            }
        }
        return new ReplicaSetBuilder(set)
                .editMetadata()
                .withLabels(parkedLabels)
                .addToAnnotations(ReleaseLabels.PARKED, write(new TreeMap<>(labels)))
                .endMetadata()
                .build();
    }

    public static RolloutAction.Write unpark(ReplicaSet set) {
        return update(set, unparked(set), "restoring replicaset/" + name(set) + " to the revision history");
    }

    /**
     * Unparks a ReplicaSet while the canary exists. The same write sets the owner, so that the canary cannot adopt it.
     */
    static RolloutAction.Write reattach(ReplicaSet set, Deployment owner) {
        ReplicaSet running = ownedBy(unparked(set), owner)
                .edit()
                .editSpec()
                .withReplicas(Workloads.replicas(owner))
                .endSpec()
                .build();
        return update(set, running, "returning replicaset/" + name(set) + " to " + Workloads.named(owner));
    }

    private static ReplicaSet unparked(ReplicaSet set) {
        Map<String, String> labels =
                new TreeMap<>(Optional.ofNullable(set.getMetadata().getLabels()).orElse(Map.of()));
        labels.putAll(read(Workloads.annotation(set, ReleaseLabels.PARKED).orElse("{}"), set));
        return new ReplicaSetBuilder(set)
                .editMetadata()
                .withLabels(labels)
                .removeFromAnnotations(ReleaseLabels.PARKED)
                .endMetadata()
                .build();
    }

    /**
     * Makes another Deployment the owner of the ReplicaSet in one write. This is needed in clusters whose garbage
     * collector does not orphan the ReplicaSet.
     */
    public static RolloutAction.Write transfer(ReplicaSet set, Deployment owner) {
        return update(
                set, ownedBy(set, owner), "transferring replicaset/" + name(set) + " to " + Workloads.named(owner));
    }

    private static ReplicaSet ownedBy(ReplicaSet set, Deployment owner) {
        OwnerReference reference = new OwnerReferenceBuilder()
                .withApiVersion("apps/v1")
                .withKind("Deployment")
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .build();
        return new ReplicaSetBuilder(set)
                .editMetadata()
                .withOwnerReferences(reference)
                .endMetadata()
                .build();
    }

    public static RolloutAction.Write scale(ReplicaSet set, int replicas, String reason) {
        ReplicaSet scaled = new ReplicaSetBuilder(set)
                .editSpec()
                .withReplicas(replicas)
                .endSpec()
                .build();
        return update(
                set,
                scaled,
                "scaling replicaset/" + name(set) + " from " + Workloads.replicas(set) + " to " + replicas + ": "
                        + reason);
    }

    public static RolloutAction.Write delete(ReplicaSet set, String reason) {
        DeleteOptions options = DeleteOptions.of(
                        Propagation.BACKGROUND, set.getMetadata().getUid())
                .at(set.getMetadata().getResourceVersion());
        return new RolloutAction.Delete<>(
                Kind.REPLICA_SET,
                set.getMetadata().getNamespace(),
                name(set),
                options,
                "deleting replicaset/" + name(set) + ": " + reason,
                true);
    }

    private static RolloutAction.Write update(ReplicaSet current, ReplicaSet desired, String reason) {
        return new RolloutAction.Update<>(Kind.REPLICA_SET, current, desired, reason, true);
    }

    private static String name(ReplicaSet set) {
        return set.getMetadata().getName();
    }

    private static String write(Map<String, String> labels) {
        try {
            return Json.writeValueAsString(labels);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the labels as JSON: " + labels, e);
        }
    }

    private static Map<String, String> read(String json, ReplicaSet set) {
        try {
            return Json.readValue(json, new TypeReference<TreeMap<String, String>>() {});
        } catch (JsonProcessingException e) {
            // The annotation is corrupted. Use the template's labels, which the deployment controller also gave the
            // ReplicaSet.
            return set.getSpec().getTemplate().getMetadata().getLabels();
        }
    }
}
