package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.manifest.PodTemplateField;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Rejects objects that the real API server would not store. All errors of an object are reported together. */
public final class Validation {

    private Validation() {}

    /** Checks a new object. */
    public static void created(ApiRequest request, HasMetadata object) {
        ObjectProblems problems = new ObjectProblems();
        NameRules.check(problems, object);
        metadata(problems, object);
        spec(problems, object);
        problems.throwIfAny(request);
        CustomResources.callWebhook(request, ObjectShape.get(object, "spec"));
    }

    /**
     * Checks an updated object.
     *
     * @param versioned whether the request specified a resourceVersion
     * @param newSpec whether the update changes the spec
     */
    public static void updated(
            ApiRequest request, HasMetadata before, HasMetadata after, boolean versioned, boolean newSpec) {
        ObjectProblems problems = new ObjectProblems();
        if (!versioned && needsVersion(after) && request.verb().equals("update")) {
            problems.add("metadata.resourceVersion", "Invalid value: 0: must be specified for an update");
        }
        if (before.getMetadata().getLabels() != after.getMetadata().getLabels()) {
            NameRules.labels(problems, "metadata.labels", changedLabels(before, after));
        }
        metadata(problems, after);
        finalizers(problems, before, after);
        if (before instanceof ConfigMap oldMap && after instanceof ConfigMap newMap) {
            ConfigMapRules.checkUpdate(problems, oldMap, newMap);
        }
        if (newSpec) {
            ImmutableFields.check(problems, before, after);
            if (WorkloadRules.hasSameSelectorAndTemplate(before, after)) {
                WorkloadRules.checkNumbers(problems, after);
            } else {
                spec(problems, after);
            }
        }
        problems.throwIfAny(request);
        CustomResources.callWebhook(request, ObjectShape.get(after, "spec"));
    }

    /**
     * Returns the new and changed labels. Only these need validation, because the other labels were validated when they
     * were stored.
     */
    private static Map<String, String> changedLabels(HasMetadata before, HasMetadata after) {
        Map<String, String> previous = before.getMetadata().getLabels();
        Map<String, String> changed = new LinkedHashMap<>();
        after.getMetadata().getLabels().forEach((key, value) -> {
            if (value == null || !value.equals(previous.get(key))) {
                changed.put(key, value);
            }
        });
        return changed;
    }

    private static boolean needsVersion(HasMetadata object) {
        return object instanceof PodDisruptionBudget || object instanceof GenericKubernetesResource;
    }

    private static void metadata(ObjectProblems problems, HasMetadata object) {
        List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
        int controllers = 0;
        for (OwnerReference owner : owners) {
            controllers += Boolean.TRUE.equals(owner.getController()) ? 1 : 0;
            if (owner.getUid() == null || owner.getUid().isEmpty()) {
                problems.add("metadata.ownerReferences.uid", "Required value: must not be empty");
            }
        }
        if (controllers > 1) {
            problems.add(
                    "metadata.ownerReferences",
                    "Invalid value: Only one reference can have Controller set to true. Found " + controllers);
        }
    }

    private static void finalizers(ObjectProblems problems, HasMetadata before, HasMetadata after) {
        if (after.getMetadata().getDeletionTimestamp() == null) {
            return;
        }
        List<String> previous = before.getMetadata().getFinalizers();
        List<String> added = after.getMetadata().getFinalizers().stream()
                .filter(f -> !previous.contains(f))
                .toList();
        if (!added.isEmpty()) {
            problems.add(
                    "metadata.finalizers",
                    "Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers "
                            + added);
        }
    }

    private static void spec(ObjectProblems problems, HasMetadata object) {
        if (object instanceof Deployment || object instanceof ReplicaSet || object instanceof DaemonSet) {
            WorkloadRules.check(problems, object);
        } else if (object instanceof StatefulSet set) {
            WorkloadRules.check(problems, withClaimVolumes(set));
        } else if (object instanceof Pod pod) {
            PodRules.check(problems, "spec", pod.getSpec());
        } else if (object instanceof ConfigMap map) {
            ConfigMapRules.check(problems, map);
        } else if (object instanceof HorizontalPodAutoscaler hpa) {
            PolicyRules.check(problems, hpa);
        } else if (object instanceof PodDisruptionBudget pdb) {
            PolicyRules.check(problems, pdb);
        } else if (object instanceof GenericKubernetesResource custom) {
            CustomResources.validate(problems, custom);
        }
    }

    /** The pods of a StatefulSet get a volume for each claim template. It replaces a volume of the same name. */
    private static HasMetadata withClaimVolumes(StatefulSet set) {
        return PodTemplateField.replaced(set, template -> {
            PodSpecBuilder pod = template.getSpec().edit();
            set.getSpec().getVolumeClaimTemplates().stream()
                    .flatMap(claim -> Stream.ofNullable(claim.getMetadata()))
                    .map(ObjectMeta::getName)
                    .forEach(name -> pod.removeMatchingFromVolumes(volume -> Objects.equals(name, volume.getName()))
                            .addNewVolume()
                            .withName(name)
                            .withNewPersistentVolumeClaim(name, false)
                            .endVolume());
            return template.edit().withSpec(pod.build()).build();
        });
    }
}
