package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClassBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.PodTemplateField;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ReadinessGates;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Placeholders for objects that are referenced by pods but missing from the manifests. For example, a Secret might have
 * been created manually, or a ConfigMap might be defined in another repository. Such objects probably exist in the real
 * clusters, so each simulated cluster gets a placeholder. A placeholder behaves like a real object: if the placeholder
 * is deleted, pods that need it fail.
 */
final class AssumedObjects {

    /**
     * The placeholders, keyed by their description. Each object therefore gets only one placeholder, even if pods
     * reference several of its entries.
     */
    private final Map<String, HasMetadata> objects = new LinkedHashMap<>();

    private final List<String> gates = new ArrayList<>();
    private final List<HasMetadata> declared;

    private AssumedObjects(List<HasMetadata> declared) {
        this.declared = declared;
    }

    /** @param releases the expected releases, whose new pod templates can reference additional objects */
    static AssumedObjects of(Manifests manifests, List<ExpectedRelease> releases) {
        AssumedObjects assumed = new AssumedObjects(Stream.concat(
                        manifests.objects().stream(),
                        releases.stream()
                                .flatMap(each -> each.initial().objects().stream())
                                // The simulated Helm creates only namespaced objects.
                                .filter(each -> !(each instanceof PriorityClass)))
                .toList());
        Stream.concat(assumed.declared.stream(), releases.stream().flatMap(each -> each.manifest().stream()))
                .forEach(each -> PodTemplateField.of(each)
                        .ifPresent(pods -> assumed.pods(each.getMetadata().getNamespace(), pods.getSpec())));
        return assumed;
    }

    /** Creates the placeholders that do not exist in a cluster yet. */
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
        ObjectMeta meta = object.getMetadata();
        if (cluster.server().find(kind, meta.getNamespace(), meta.getName()).isEmpty()) {
            cluster.server().create(SimulatedCluster.OWNER, kind, kind.type().cast(object));
        }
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
     * Adds a placeholder PersistentVolumeClaim with the access mode ReadWriteMany, so that old and new pods can share
     * it. In a real cluster, the checks before a release reject a claim that cannot be shared.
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

    /**
     * Registers a placeholder and returns it, or returns the placeholder that is already registered for the object.
     * Returns null if the manifests contain the object.
     */
    private HasMetadata add(HasMetadata object) {
        String name = object.getMetadata().getName();
        String namespace = object.getMetadata().getNamespace();
        boolean exists = declared.stream()
                .anyMatch(each -> each.getKind().equals(object.getKind())
                        && name.equals(each.getMetadata().getName())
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
