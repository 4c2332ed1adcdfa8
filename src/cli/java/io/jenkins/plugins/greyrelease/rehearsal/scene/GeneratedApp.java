package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An app that is generated because a Jenkinsfile refers to it and no manifest defines it. The app has ten pods, a
 * Service and a PodDisruptionBudget, except that a DaemonSet has one pod on each node and no other objects. Each pod
 * requests 100m of CPU and 128Mi of memory, so that autoscalers can be rehearsed.
 *
 * @param name the name of all the app's objects
 * @param container the name of the only container
 * @param configMap a ConfigMap that the pods read, if any
 */
public record GeneratedApp(
        WorkloadKind kind, String namespace, String name, String container, String image, Optional<String> configMap) {
    /** The number of pods of a generated app. */
    static final int PODS = 10;

    private static final int PORT = 8080;
    private static final int MAX_LABEL_LENGTH = 63;
    private static final String VOLUME = "config";

    /** Creates a Deployment whose pods read no ConfigMap. */
    public GeneratedApp(String namespace, String name, String container, String image) {
        this(WorkloadKind.DEPLOYMENT, namespace, name, container, image, Optional.empty());
    }

    /**
     * Returns the image to use as the old version of {@code image}: the same repository with the tag {@code before}.
     * For example, {@code registry:5000/shop/cart:2.0} gives {@code registry:5000/shop/cart:before}. If
     * the image already has that tag, the old version gets the tag {@code earlier}.
     */
    public static String imageBefore(String image) {
        String plain = image.replaceFirst("@.*$", "");
        int colon = plain.lastIndexOf(':');
        String repository = colon > plain.lastIndexOf('/') ? plain.substring(0, colon) : plain;
        return repository + (plain.endsWith(":before") ? ":earlier" : ":before");
    }

    /** Creates the app's objects. */
    public void createIn(ApiServer server) {
        configMap.ifPresent(map -> server.create(
                SimulatedCluster.OWNER,
                Kind.CONFIG_MAP,
                new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(map)
                        .endMetadata()
                        .build()));
        objects()
                .forEach(each ->
                        server.create(SimulatedCluster.OWNER, ObjectKinds.kindOf(ObjectContent.of(each)), each));
    }

    /** Returns the workload and its other objects. */
    List<HasMetadata> objects() {
        if (kind == WorkloadKind.DAEMON_SET) {
            return List.of(workload());
        }
        return List.of(
                workload(),
                new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(service())
                        .endMetadata()
                        .withNewSpec()
                        .withSelector(labels())
                        .addNewPort()
                        .withPort(80)
                        .withTargetPort(new IntOrString(PORT))
                        .endPort()
                        .endSpec()
                        .build(),
                new PodDisruptionBudgetBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withMaxUnavailable(new IntOrString("25%"))
                        .withNewSelector()
                        .withMatchLabels(labels())
                        .endSelector()
                        .endSpec()
                        .build());
    }

    /** The name of the app's Service. */
    String service() {
        return shortened(name);
    }

    /** Changes the image as the app's owner would, which starts a rolling update. */
    public void moveTo(ApiServer server, String newImage) {
        HasMetadata now = server.get(kind.kind(), namespace, name);
        PodTemplateSpec template = WorkloadFields.template(now)
                .edit()
                .editSpec()
                .editFirstContainer()
                .withImage(newImage)
                .endContainer()
                .endSpec()
                .build();
        server.update(SimulatedCluster.OWNER, kind.kind(), WorkloadFields.withTemplate(now, template));
    }

    /** Whether the cluster already has a workload of any kind with this name. */
    boolean isIn(ApiServer server) {
        return Stream.of(WorkloadKind.values())
                .anyMatch(each -> server.find(each.kind(), namespace, name).isPresent());
    }

    private Map<String, String> labels() {
        return Map.of("app", shortened(name));
    }

    /**
     * Shortens a Deployment name for use as a label value, container name or Service name. All three have a stricter
     * length limit than a Deployment name.
     */
    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), MAX_LABEL_LENGTH))
                .replace('.', '-')
                .replaceFirst("-+$", "");
    }

    HasMetadata workload() {
        Deployment deployment = deployment();
        DeploymentSpec spec = deployment.getSpec();
        return switch (kind) {
            case DEPLOYMENT -> deployment;
            case STATEFUL_SET ->
                new StatefulSetBuilder()
                        .withMetadata(deployment.getMetadata())
                        .withNewSpec()
                        .withReplicas(PODS)
                        .withServiceName(service())
                        .withSelector(spec.getSelector())
                        .withTemplate(spec.getTemplate())
                        .endSpec()
                        .build();
            case DAEMON_SET ->
                new DaemonSetBuilder()
                        .withMetadata(deployment.getMetadata())
                        .withNewSpec()
                        .withSelector(spec.getSelector())
                        .withTemplate(spec.getTemplate())
                        .endSpec()
                        .build();
        };
    }

    private Deployment deployment() {
        Deployment plain = plain();
        return configMap
                .map(map -> plain.edit()
                        .editSpec()
                        .editTemplate()
                        .editSpec()
                        .addNewVolume()
                        .withName(VOLUME)
                        .withNewConfigMap()
                        .withName(map)
                        .endConfigMap()
                        .endVolume()
                        .editFirstContainer()
                        .addNewVolumeMount()
                        .withName(VOLUME)
                        .withMountPath("/etc/" + name)
                        .endVolumeMount()
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build())
                .orElse(plain);
    }

    private Deployment plain() {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(labels())
                .endMetadata()
                .withNewSpec()
                .withReplicas(PODS)
                .withNewSelector()
                .withMatchLabels(labels())
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName(shortened(container))
                .withImage(image)
                .addNewPort()
                .withContainerPort(PORT)
                .endPort()
                .withNewReadinessProbe()
                .withNewHttpGet()
                .withPath("/ready")
                .withPort(new IntOrString(PORT))
                .endHttpGet()
                .withPeriodSeconds(2)
                .endReadinessProbe()
                .withNewResources()
                .addToRequests("cpu", new Quantity("100m"))
                .addToRequests("memory", new Quantity("128Mi"))
                .endResources()
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}
