package io.jenkins.plugins.greyrelease.release.workload.inplace;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.InPlaceInvariants;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/**
 * Simulated clusters that run the StatefulSet {@code db} or the DaemonSet {@code agent}, and a neighbour of the same
 * kind whose pods share a label with the app's. {@link InPlaceInvariants} are checked from {@link #install} on.
 */
public final class InPlaceRig {
    public static final String A = "gd9-a";
    public static final String B = "nh-a";

    public final Rig rig;
    public final WorkloadKind kind;
    public final String app;

    /** The pods that the release or the app's controller has deleted, such as {@code gd9-a db-2 db:v1}. */
    final List<String> replaced = new ArrayList<>();

    private final List<String> violations = new ArrayList<>();
    private final Map<String, Object> strategies = new HashMap<>();

    public InPlaceRig(long seed, WorkloadKind kind, int nodes, String... clusters) {
        this.rig = new Rig(seed, new ClusterSpec.Simulate(nodes, 3, "16", "64Gi"), clusters);
        this.kind = kind;
        this.app = kind == WorkloadKind.STATEFUL_SET ? "db" : "agent";
    }

    /** @param spec additional fields of the workload's {@code spec}, each followed by a comma */
    public static String yaml(WorkloadKind kind, String name, String version, String spec) {
        String volumes = kind == WorkloadKind.DAEMON_SET ? "" : """
                serviceName: %s, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce],
                  resources: {requests: {storage: 1Gi}}}}],""".formatted(name);
        return """
                {apiVersion: apps/v1, kind: %1$s, metadata: {name: %2$s}, spec: {%4$s %5$s
                  selector: {matchLabels: {app: %2$s}},
                  template: {metadata: {labels: {app: %2$s, team: shop}}, spec: {terminationGracePeriodSeconds: 1,
                    containers: [{name: server, image: '%2$s:%3$s'}]}}}}
                """.formatted(kind.title(), name, version, spec, volumes);
    }

    /** @param allowed how many pods may be unavailable */
    public InPlaceRig install(String spec, int allowed) {
        for (String cluster : rig.servers.keySet()) {
            create(cluster, yaml(kind, app, "v1", spec));
            create(
                    cluster,
                    yaml(kind, "neighbour", "v1", "")
                            .replace(
                                    "terminationGrace",
                                    "nodeSelector: {kubernetes.io/hostname: "
                                            + nodes(cluster).names().get(0) + "}, terminationGrace"));
        }
        rig.settled();
        rig.servers.forEach((cluster, server) -> {
            strategies.put(cluster, WorkloadFields.spec(workload(cluster), "updateStrategy"));
            new InPlaceInvariants(server, kind.kind(), Rig.NS, app, allowed, violations::add);
            server.observe(change -> note(cluster, change));
        });
        return this;
    }

    private void note(String cluster, StoredChange<?> change) {
        boolean byRelease = change.who().equals(ReleaseLabels.MANAGER);
        if (byRelease && change.object().getMetadata().getName().startsWith("neighbour")) {
            violations.add("the release wrote " + Workloads.named(change.object()));
        }
        if (change.before() instanceof Pod pod
                && Workloads.label(pod, "app").equals(app)
                && pod.getMetadata().getDeletionTimestamp() == null
                && (change.after() == null || change.after().getMetadata().getDeletionTimestamp() != null)
                && (byRelease || change.who().endsWith("set-controller"))) {
            replaced.add(cluster + " " + place(pod) + " " + image(pod));
        }
    }

    public void create(String cluster, String yaml) {
        HasMetadata object =
                Manifests.parse("object.yaml", "---\n" + yaml, Rig.NS).all().get(0);
        rig.servers.get(cluster).create(Rig.OWNER, ObjectKinds.kindOf(ObjectContent.of(object)), object);
    }

    /** Creates a disruption budget in the first cluster. */
    public void budget(String label, String limit) {
        create(
                A,
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: budget}, spec: {selector: {matchLabels: {%s}}, %s}}"
                        .formatted(label, limit));
        rig.settled();
    }

    /** Sends a merge patch to the app on behalf of a user. */
    public void edit(String cluster, String patch) {
        rig.servers.get(cluster).patch(Rig.OWNER, kind.kind(), Rig.NS, app, Patch.merge(patch.replace('\'', '"')));
    }

    public NodeAdmin nodes(String cluster) {
        return rig.clusters.get(cluster).nodes();
    }

    public HasMetadata workload(String cluster) {
        return rig.servers.get(cluster).get(kind.kind(), Rig.NS, app);
    }

    /** Returns a release of version 2 that rolls back after a failure. */
    public Specs specs(BatchSize... batches) {
        return rig.specs(app, batches)
                .workload(new WorkloadPolicy(kind, List.of(), Optional.empty(), true))
                .progressDeadline(Duration.ofMinutes(3));
    }

    public ReleaseResult run(Specs specs, ReleaseResult.Outcome expected) {
        ReleaseResult result = rig.end(rig.start(specs.build()));
        assertThat(result.outcome())
                .as(() -> result.reason() + "\n" + rig.tail())
                .isEqualTo(expected);
        assertThat(violations).as(rig::tail).isEmpty();
        return result;
    }

    public List<Pod> pods(String cluster) {
        return rig.servers.get(cluster).list(Kind.POD, Rig.NS, Selector.of(Map.of("app", app))).stream()
                .filter(PodState::active)
                .toList();
    }

    /** Returns the names of the pods, or for a DaemonSet of the nodes, that run a version. */
    public List<String> places(String cluster, String version) {
        return pods(cluster).stream()
                .filter(pod -> image(pod).equals(app + ":" + version))
                .map(this::place)
                .sorted()
                .toList();
    }

    private String place(Pod pod) {
        return kind == WorkloadKind.DAEMON_SET
                ? String.valueOf(pod.getSpec().getNodeName())
                : pod.getMetadata().getName();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }

    /** Deletes a pod, as a crash of its node or a user would. */
    public void kill(String cluster, String place) {
        pods(cluster).stream().filter(pod -> place(pod).equals(place)).forEach(pod -> rig.servers
                .get(cluster)
                .delete(Rig.OWNER, Kind.POD, Rig.NS, pod.getMetadata().getName(), DeleteOptions.BACKGROUND));
    }

    /** Asserts that all pods run a version, and that the workload has its owner's strategy and no lock. */
    public void assertRuns(String cluster, String version) {
        assertUnlocked(cluster, version);
        assertThat(pods(cluster))
                .as(rig::tail)
                .hasSize(Workloads.replicas(workload(cluster)))
                .allSatisfy(pod -> {
                    assertThat(image(pod)).isEqualTo(app + ":" + version);
                    assertThat(PodState.ready(pod))
                            .as("%s is ready", place(pod))
                            .isTrue();
                });
    }

    void assertUnlocked(String cluster, String version) {
        assertThat(violations).as(rig::tail).isEmpty();
        HasMetadata workload = workload(cluster);
        assertThat(PodImages.of(WorkloadFields.template(workload)))
                .as(rig::tail)
                .containsExactly(app + ":" + version);
        assertThat(WorkloadFields.spec(workload, "updateStrategy")).isEqualTo(strategies.get(cluster));
        assertThat(workload.getMetadata().getLabels().keySet()).noneMatch(key -> key.startsWith("grey-release/"));
    }

    /** Runs an action in each check, and passes the check if the action returns true. */
    public void check(IntPredicate batch) {
        rig.judge = report -> CompletableFuture.completedFuture(
                batch.test(report.batch())
                        ? new ReleaseHooks.Verdict.Passed()
                        : new ReleaseHooks.Verdict.Rejected("errors"));
    }

    /** Starts a release, and returns when its first check is running. That check ends with the returned future. */
    Waiting startUntilCheck(Specs specs) {
        CompletableFuture<ReleaseHooks.Verdict> verdict = new CompletableFuture<>();
        rig.judge = report ->
                rig.checks.size() == 1 ? verdict : CompletableFuture.completedFuture(new ReleaseHooks.Verdict.Passed());
        Release release = rig.start(specs.build());
        rig.until(() -> !rig.checks.isEmpty());
        return new Waiting(release, verdict);
    }

    record Waiting(Release release, CompletableFuture<ReleaseHooks.Verdict> verdict) {
        Release pass() {
            verdict.complete(new ReleaseHooks.Verdict.Passed());
            return release;
        }
    }
}
