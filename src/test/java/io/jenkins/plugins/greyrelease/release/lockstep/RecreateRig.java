package io.jenkins.plugins.greyrelease.release.lockstep;

import static io.jenkins.plugins.greyrelease.release.lockstep.ManifestsRig.deployment;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The shop of {@link ManifestsRig}, with Deployments that cannot run two versions. It watches their pods on its own.
 */
final class RecreateRig {

    enum Source {
        IMAGE,
        MANIFESTS,
        HELM,
        SCRIPT
    }

    /** Why a Deployment cannot run two versions. */
    enum Obstacle {
        NONE,
        STRATEGY,
        VOLUME,
        NEW_STRATEGY
    }

    private static final String RECREATE = "strategy: {type: Recreate}, ";
    private static final String ROLLING =
            "strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 10%}}, ";

    final HeldRig held;
    final ManifestsRig shop;
    final Rig rig;
    final Source source;
    final Map<String, Obstacle> obstacles = new TreeMap<>();
    /** The pods that started while a pod of another version of the same Deployment existed. */
    final List<String> overlaps = new ArrayList<>();
    /** The cluster and image of each pod that has been created, such as {@code gd9-a cart:v2}. */
    final List<String> started = new ArrayList<>();

    RecreateRig(long seed, Source source, String... clusters) {
        this.source = source;
        held = new HeldRig(seed, source == Source.SCRIPT ? DeployTool.Type.DEPLOY : DeployTool.Type.HELM, clusters);
        shop = held.shop;
        rig = held.rig;
    }

    RecreateRig with(String app, int replicas, Obstacle obstacle) {
        obstacles.put(app, obstacle);
        String yaml = deployment(app, replicas, "v1", "settings-1")
                .replace("replicas:", (obstacle == Obstacle.STRATEGY ? RECREATE : ROLLING) + "replicas:");
        if (obstacle == Obstacle.VOLUME) {
            shop.put(
                    "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
                            .formatted(app));
            yaml = yaml.replace(
                    "{containers:",
                    "{volumes: [{name: data, persistentVolumeClaim: {claimName: " + app + "}}], containers:");
        }
        shop.put(yaml);
        return this;
    }

    boolean recreates(String app) {
        return obstacles.getOrDefault(app, Obstacle.NONE) != Obstacle.NONE;
    }

    /** Deploys the old version, and changes the files to the new version. */
    RecreateRig install() {
        if (source == Source.HELM || source == Source.SCRIPT) {
            held.install();
        } else {
            shop.install();
        }
        rig.servers.forEach((cluster, server) -> server.observe(change -> {
            if (change.before() == null && change.after() instanceof Pod pod) {
                onStart(cluster, pod);
            }
        }));
        held.toVersion2();
        obstacles.forEach((app, obstacle) -> {
            if (obstacle == Obstacle.NEW_STRATEGY) {
                held.replace("deployment/" + app, ROLLING, RECREATE);
            }
        });
        return this;
    }

    private void onStart(String cluster, Pod pod) {
        started.add(cluster + " " + pod.getSpec().getContainers().get(0).getImage());
        String app = Workloads.label(pod, "app");
        if (recreates(app)
                && pods(cluster, app).stream()
                                .map(each -> Workloads.label(each, "pod-template-hash"))
                                .distinct()
                                .count()
                        > 1) {
            overlaps.add(cluster + " " + pod.getMetadata().getName());
        }
    }

    /** Includes terminating pods. */
    List<Pod> pods(String cluster, String app) {
        return rig.servers.get(cluster).list(Kind.POD, Rig.NS, null).stream()
                .filter(each -> Workloads.label(each, "app").equals(app))
                .toList();
    }

    Specs specs() {
        Specs specs =
                switch (source) {
                    case IMAGE -> rig.specs("cart", Rig.pods(1), Rig.rest());
                    case MANIFESTS -> shop.specs(held.acceptsSharedConfig);
                    case HELM, SCRIPT -> held.specs();
                };
        return specs.capacity(ReleaseSpec.Capacity.RECREATE).progressDeadline(Duration.ofMinutes(2));
    }

    ReleaseResult rollBack() {
        return shop.run(rig.specs("cart", Rig.rest()).earlier());
    }
}
