package io.jenkins.plugins.greyrelease.release.held;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.jenkins.plugins.greyrelease.deploy.ChartObjects;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An administrator's view of one namespace in a real cluster. */
final class RealNamespace implements AutoCloseable {
    private static final Pattern BOOKKEEPING = Pattern.compile(
            "metadata\\.(annotations\\.(meta.helm.sh/.*|grey-release/(applied|installed)-by)|labels.app.kubernetes.io/managed-by)");

    final String cluster;
    final KubernetesClient admin;

    /** The image of each pod that has been created. */
    final List<String> startedPods = new CopyOnWriteArrayList<>();

    /** The images of the pods that started while a pod of another version of the same app existed. */
    final List<String> overlaps = new CopyOnWriteArrayList<>();

    private final Map<String, Pod> existing = new ConcurrentHashMap<>();
    private final RealClusters real;
    private final String name;
    private final SharedIndexInformer<Pod> pods;

    RealNamespace(RealClusters real, String cluster, String name) {
        this.real = real;
        this.cluster = cluster;
        this.name = name;
        Config config = Config.fromKubeconfig(cluster, new File(System.getProperty(RealClusters.KUBECONFIG)));
        config.setNamespace(name);
        admin = new KubernetesClientBuilder().withConfig(config).build();
        pods = admin.pods().inform(new ResourceEventHandler<>() {
            @Override
            public void onAdd(Pod pod) {
                startedPods.add(image(pod));
                if (existing.values().stream()
                        .anyMatch(other -> Workloads.label(other, "app").equals(Workloads.label(pod, "app"))
                                && !image(other).equals(image(pod)))) {
                    overlaps.add(image(pod));
                }
                existing.put(pod.getMetadata().getUid(), pod);
            }

            @Override
            public void onUpdate(Pod before, Pod after) {
                if (PodState.ended(after)) {
                    existing.remove(after.getMetadata().getUid());
                }
            }

            @Override
            public void onDelete(Pod pod, boolean isStale) {
                existing.remove(pod.getMetadata().getUid());
            }
        });
        grant(Role.RELEASE);
        grant(Role.MANIFESTS);
    }

    private void apply(Role role) {
        try (InputStream file = Files.newInputStream(Path.of("examples/rbac", role.file()))) {
            admin.load(file).forceConflicts().serverSideApply();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void grantEverywhere(Role role) {
        apply(role);
        admin.resource(new ClusterRoleBindingBuilder()
                        .withNewMetadata()
                        .withName(role.name() + "-test")
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role.name())
                        .addNewSubject("rbac.authorization.k8s.io", "User", "grey", null)
                        .build())
                .serverSideApply();
    }

    void grant(Role role) {
        apply(role);
        admin.resource(new RoleBindingBuilder()
                        .withNewMetadata()
                        .withName(role.name())
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", role.name())
                        .addNewSubject("rbac.authorization.k8s.io", "User", "grey", null)
                        .build())
                .create();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }

    /** Creates a ReadWriteOnce claim, and a volume that is deleted together with the namespace. */
    void createClaim(String claim) {
        admin.load(new ByteArrayInputStream("""
        apiVersion: v1
        kind: PersistentVolume
        metadata:
          name: %1$s
          ownerReferences: [{apiVersion: v1, kind: Namespace, name: %1$s, uid: %3$s}]
        spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: %2$s}
        spec: {volumeName: %1$s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """.formatted(
                                name,
                                claim,
                                admin.namespaces()
                                        .withName(name)
                                        .get()
                                        .getMetadata()
                                        .getUid())
                        .getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    Deployment cart() {
        return admin.apps().deployments().withName("cart").get();
    }

    HelmHistory history() {
        return RealClusters.answer(HelmHistory.read(real.cluster(cluster), name, "cart"));
    }

    List<String> statuses() {
        return history().entries().stream().map(HelmHistory.Entry::status).toList();
    }

    List<String> configMaps(String prefix) {
        return admin.configMaps().list().getItems().stream()
                .map(each -> each.getMetadata().getName())
                .filter(each -> each.startsWith(prefix))
                .toList();
    }

    /** Waits until the chart's hook pod runs for the given time, counted from 1. */
    void awaitHook(int execution) {
        real.until(
                "the hook",
                () -> Collections.frequency(startedPods, "hook") == execution
                        && pods.getStore().list().stream()
                                .anyMatch(pod -> image(pod).equals("hook")
                                        && pod.getStatus().getPhase().equals("Running")));
    }

    void endHook(int execution, String phase) {
        awaitHook(execution);
        admin.pods()
                .withName("hook")
                .editStatus(pod ->
                        pod.edit().editStatus().withPhase(phase).endStatus().build());
    }

    /** Waits until exactly these pods and one worker run, and asserts that no Deployment is held. */
    void assertRuns(String version, int cartPods) {
        List<String> expected = new ArrayList<>(Collections.nCopies(cartPods, "cart:" + version));
        expected.add("worker:" + version);
        real.until("the pods " + expected + " in " + name, () -> pods.getStore().list().stream()
                .map(RealNamespace::image)
                .filter(image -> !image.equals("hook"))
                .sorted()
                .toList()
                .equals(expected));
        for (String app : List.of("cart", "worker")) {
            Deployment settled = admin.apps()
                    .deployments()
                    .withName(app)
                    .waitUntilCondition(
                            each -> each.getMetadata()
                                            .getGeneration()
                                            .equals(each.getStatus().getObservedGeneration())
                                    && WorkloadFields.readyReplicas(each) == Workloads.replicas(each),
                            TestTimeout.MINUTES,
                            TimeUnit.MINUTES);
            assertThat(Workloads.paused(settled)).as("%s is paused", app).isFalse();
            assertThat(Workloads.label(settled, ReleaseLabels.RELEASE)).isEmpty();
        }
    }

    /** Asserts that the namespace has exactly these objects, and that replacing them would change no field. */
    void assertEquals(String manifest) {
        List<HasMetadata> declared = ChartObjects.parse(manifest, name);
        assertThat(Stream.of(
                                admin.apps().deployments().list(),
                                admin.configMaps().list(),
                                admin.secrets().list(),
                                admin.services().list(),
                                admin.rbac().roles().list(),
                                admin.autoscaling()
                                        .v2()
                                        .horizontalPodAutoscalers()
                                        .list())
                        .<HasMetadata>flatMap(list -> list.getItems().stream())
                        .map(Workloads::named)
                        .filter(named -> !named.matches(".*/(grey-release-|sh.helm|hook-|kube-root).*")))
                .containsExactlyInAnyOrderElementsOf(
                        declared.stream().map(Workloads::named).toList());
        for (HasMetadata object : declared) {
            Map<String, String> live = fields(admin.resource(object).get());
            Map<String, String> replaced = fields(replacedInDryRun(object));
            if (!fields(object).containsKey("spec.replicas")) {
                List.of(live, replaced).forEach(each -> each.remove("spec.replicas"));
            }
            assertThat(live).as(Workloads.named(object)).containsExactlyInAnyOrderEntriesOf(replaced);
        }
    }

    /** The client adds the current resourceVersion, so a concurrent status update causes a conflict. */
    private HasMetadata replacedInDryRun(HasMetadata object) {
        try {
            return admin.resource(object).dryRun().update();
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409) {
                throw e;
            }
            return replacedInDryRun(object);
        }
    }

    private static Map<String, String> fields(HasMetadata object) {
        Map<String, String> fields = TemplateDiff.fields(ObjectContent.of(object));
        fields.keySet().removeIf(BOOKKEEPING.asMatchPredicate());
        return fields;
    }

    /** Returns everything that releases have stored, including the content of their journals. */
    String records() {
        return admin.configMaps().list().getItems() + " "
                + admin.apps().deployments().list().getItems()
                + admin.secrets().list().getItems().stream()
                        .flatMap(secret -> Journal.read(secret).stream())
                        .map(journal -> Json.<JsonNode>valueToTree(journal))
                        .toList();
    }

    @Override
    public void close() {
        pods.close();
        admin.close();
    }
}
