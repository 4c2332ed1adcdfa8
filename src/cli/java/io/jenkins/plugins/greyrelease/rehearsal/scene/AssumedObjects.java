package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClassBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ReadinessGates;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Placeholders for objects that pods reference but the manifests lack, such as manually created Secrets or ConfigMaps
 * from other repositories. They may well exist in the real clusters, so each simulated cluster gets a placeholder. A
 * placeholder then behaves like any other object: a pod fails if it is deleted.
 */
final class AssumedObjects {

    /** Keyed by description, because pods may reference several keys of the same object. */
    private final Map<String, HasMetadata> objects = new LinkedHashMap<>();

    private final List<String> gates = new ArrayList<>();
    private final Manifests manifests;

    private AssumedObjects(Manifests manifests) {
        this.manifests = manifests;
    }

    /** @param releases the releases, whose new pod templates may reference additional objects */
    static AssumedObjects of(Manifests manifests, List<ExpectedRelease> releases) {
        AssumedObjects assumed = new AssumedObjects(manifests);
        Stream.concat(manifests.objects().stream(), releases.stream().flatMap(each -> each.manifest().stream()))
                .forEach(each -> {
                    Object spec = ObjectShape.get(each, "spec");
                    Object template = spec == null ? null : ObjectShape.get(spec, "template");
                    if (template instanceof PodTemplateSpec pods && pods.getSpec() != null) {
                        assumed.pods(each.getMetadata().getNamespace(), pods.getSpec());
                    }
                });
        return assumed;
    }

    /** Creates the placeholders in a cluster. */
    void createIn(SimulatedCluster cluster) {
        objects.values().forEach(each -> create(cluster, each));
    }

    /** A description of each object, such as {@code secret/db in shop}. */
    List<String> names() {
        return Stream.concat(objects.keySet().stream(), gates.stream()).toList();
    }

    private static <T extends HasMetadata> void create(SimulatedCluster cluster, HasMetadata object) {
        @SuppressWarnings("unchecked")
        Kind<T> kind = (Kind<T>) kind(object);
        cluster.server().create(SimulatedCluster.OWNER, kind, kind.type().cast(object));
    }

    private static Kind<?> kind(HasMetadata object) {
        return KnownKinds.find(object.getApiVersion(), object.getKind()).orElseThrow();
    }

    private void pods(String namespace, PodSpec spec) {
        String account = spec.getServiceAccountName();
        if (account != null && !account.isEmpty() && !account.equals("default")) {
            add(new ServiceAccountBuilder()
                    .withMetadata(meta(namespace, account))
                    .build());
        }
        String priority = spec.getPriorityClassName();
        if (priority != null && !priority.isEmpty() && !priority.startsWith("system-")) {
            add(new PriorityClassBuilder()
                    .withMetadata(meta(null, priority))
                    .withValue(0)
                    .build());
        }
        PodNeeds.of(spec).forEach(each -> need(namespace, each));
        spec.getVolumes().forEach(each -> claim(namespace, each));
        spec.getReadinessGates().stream()
                .map(each -> each.getConditionType())
                .filter(ReadinessGates::isSetByLoadBalancer)
                .map(each -> "a load balancer that sets " + each)
                .filter(each -> !gates.contains(each))
                .forEach(gates::add);
    }

    private void need(String namespace, PodNeeds.Need need) {
        ObjectMeta meta = meta(namespace, need.name());
        HasMetadata object = need.kind().equals(Kind.SECRET)
                ? new SecretBuilder().withMetadata(meta).build()
                : new ConfigMapBuilder().withMetadata(meta).build();
        HasMetadata known = add(object);
        if (known != null && !need.entry().isEmpty()) {
            if (known instanceof Secret secret) {
                secret.getData().put(need.entry(), "");
            } else if (known instanceof ConfigMap map) {
                map.getData().put(need.entry(), "");
            }
        }
    }

    /**
     * Assumes a claim that pods of both versions can share. Preflight rejects other access modes when it checks the
     * real claim.
     */
    private void claim(String namespace, Volume volume) {
        if (volume.getPersistentVolumeClaim() != null) {
            PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder()
                    .withMetadata(
                            meta(namespace, volume.getPersistentVolumeClaim().getClaimName()))
                    .withNewSpec()
                    .withAccessModes("ReadWriteMany")
                    .endSpec()
                    .build();
            add(claim);
        }
    }

    /** Returns the placeholder with this name, or null if the manifests contain the object. */
    private HasMetadata add(HasMetadata object) {
        String name = object.getMetadata().getName();
        String namespace = object.getMetadata().getNamespace();
        boolean exists = manifests.objects().stream()
                .anyMatch(each -> each.getKind().equals(object.getKind())
                        && each.getMetadata().getName().equals(name)
                        && (namespace == null
                                || namespace.equals(each.getMetadata().getNamespace())));
        if (exists) {
            return null;
        }
        String description = kind(object).named(name)
                + (namespace == null ? "" : " in " + namespace)
                + (object instanceof PersistentVolumeClaim ? " (ReadWriteMany)" : "");
        return objects.computeIfAbsent(description, same -> object);
    }

    private static ObjectMeta meta(String namespace, String name) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    }
}
