package io.jenkins.plugins.greyrelease.simulator.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;

/** A simulated cluster with one StatefulSet or DaemonSet, which is named {@code db}. */
final class SetRig<T extends HasMetadata> {
    final Rig rig;
    final NodeAdmin nodes;
    private final Kind<T> kind;

    SetRig(Kind<T> kind, long seed, int nodeCount) {
        this.kind = kind;
        this.rig = new Rig(seed, nodeCount);
        this.nodes = new NodeAdmin(rig.api, rig.controllers.kubelet(), "16", "64Gi");
    }

    /** Creates the workload with the image {@code db:1}. The spec is JSON with single quotes. */
    void create(String spec) {
        DeploymentSpec base = Rig.deployment("db", 1).getSpec();
        ObjectNode object = Json.createObjectNode();
        object.putObject("metadata").put("name", "db").put("namespace", Rig.SHOP);
        ObjectNode fields = object.putObject("spec");
        fields.set("selector", Json.valueToTree(base.getSelector()));
        fields.set("template", Json.valueToTree(base.getTemplate()));
        rig.api.create(Rig.USER, kind, Json.convertValue(object, kind.type()));
        change(spec);
    }

    void change(String spec) {
        String body = "{'spec': " + spec + "}";
        rig.api.patch(Rig.USER, kind, Rig.SHOP, "db", new Patch(Patch.Type.STRATEGIC, body.replace('\'', '"')));
    }

    void release(String image) {
        change("{'template': {'spec': {'containers': [{'name': 'server', 'image': '" + image + "'}]}}}");
    }

    T get() {
        return rig.api.get(kind, Rig.SHOP, "db");
    }

    List<Pod> pods() {
        return rig.pods("db");
    }

    /** Runs for long enough that every rollout and every timeout of a node has ended. */
    void settle() {
        rig.advance(Duration.ofHours(1));
    }

    void assertRuns(int count, String image) {
        assertThat(pods())
                .hasSize(count)
                .allMatch(PodQueries::serves)
                .map(SetRig::image)
                .containsOnly(image);
    }

    /** Starts recording the pods that the controller creates and deletes, such as {@code create db-0}. */
    List<String> recordWrites() {
        List<String> writes = new ArrayList<>();
        rig.api.observe(change -> {
            if (change.object() instanceof Pod pod && change.who().endsWith("set-controller")) {
                writes.add(change.verb() + " " + pod.getMetadata().getName());
            }
        });
        return writes;
    }

    /** Starts recording the number of serving pods after each change of a pod. */
    IntSummaryStatistics recordServing() {
        IntSummaryStatistics serving = new IntSummaryStatistics();
        rig.api.observe(change -> serving.accept((int) rig.availablePods("db")));
        return serving;
    }

    /** Stalls, resumes and restarts the controller-manager at random times for ten minutes. */
    void disturb(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        rig.controllers.thinkTime(() -> Duration.ofMillis(random.nextInt(1500)));
        for (int i = 0; i < 100; i++) {
            rig.advance(Duration.ofMillis(random.nextInt(6000)));
            rig.controllers.stop();
            rig.advance(Duration.ofMillis(random.nextInt(6000)));
            if (random.nextBoolean()) {
                rig.controllers.restart();
            } else {
                rig.controllers.resume();
            }
        }
    }

    static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }
}
