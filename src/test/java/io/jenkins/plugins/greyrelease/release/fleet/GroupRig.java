package io.jenkins.plugins.greyrelease.release.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficRig;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Simulated clusters with the members of a release group, and the invariants of {@link GroupInvariants}. */
public final class GroupRig {

    public static final String A = "gd9-a";
    public static final String B = "nh-a";
    public static final String NAME = "checkout";

    public final Rig rig;
    public final List<List<String>> stages;
    public final List<String> clusters;
    public final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> replicas;
    private final GroupInvariants invariants;
    private boolean hasLane;

    /** @param replicas the size of each app, including apps that are not members */
    public GroupRig(long seed, List<String> clusters, List<List<String>> stages, Map<String, Integer> replicas) {
        this.rig = new Rig(seed, clusters.toArray(String[]::new));
        this.stages = stages;
        this.clusters = clusters;
        this.replicas = new TreeMap<>(replicas);
        this.replicas.forEach(rig::app);
        rig.settled();
        this.invariants = new GroupInvariants(rig.servers, stages, violations::add);
    }

    /** Two clusters, with {@code inventory} and {@code pricing} in the first stage, and {@code cart} in the second. */
    public static GroupRig checkout() {
        return new GroupRig(
                1,
                List.of(A, B),
                List.of(List.of("inventory", "pricing"), List.of("cart")),
                Map.of("inventory", 4, "pricing", 2, "cart", 3));
    }

    public List<String> members() {
        return stages.stream().flatMap(List::stream).toList();
    }

    /** Gives all members one shared HTTPRoute with a rule for each, and releases them with a lane. */
    public GroupRig withLane() {
        hasLane = true;
        String rules =
                members().stream().map(app -> TrafficRig.rule("/" + app, app)).collect(Collectors.joining(", "));
        String route =
                "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop, namespace: shop},"
                        + " spec: {parentRefs: [{name: web}], rules: [" + rules + "]}}";
        rig.servers
                .values()
                .forEach(server -> server.create(
                        Rig.OWNER,
                        Kind.HTTP_ROUTE,
                        new KubernetesSerialization().unmarshal("--- " + route, GenericKubernetesResource.class)));
        return this;
    }

    /** Starts checking that no request can mix versions. */
    public GroupRig watchLane() {
        rig.servers
                .values()
                .forEach(server -> server.observe(
                        new LaneInvariant(server, rig.time, stages, LaneInvariant.Delays.UNPROBED, violations::add)));
        return this;
    }

    /** Turns off the checks that assume a single release of a healthy version. */
    public void stopOrderChecks() {
        invariants.stop();
    }

    public ReleaseSpec spec() {
        return spec(UnaryOperator.identity());
    }

    public ReleaseSpec spec(UnaryOperator<Specs> change) {
        return ReleaseSpec.group(
                NAME,
                clusters,
                stages.stream()
                        .map(stage -> stage.stream()
                                .map(app -> change.apply(member(stage, app)).build())
                                .toList())
                        .toList());
    }

    private Specs member(List<String> stage, String app) {
        Specs specs = rig.specs(app, Rig.pods(1), new BatchSize.Percent(50), Rig.rest())
                .image(app + ":v2");
        if (!hasLane) {
            return specs;
        }
        return specs.traffic(
                stage.get(0).equals(app)
                        ? TrafficPolicy.of(true, List.of(100, 500, 1000), List.of())
                                .marking(NAME, List.of())
                        : TrafficPolicy.following(NAME, List.of()));
    }

    /** Fails the checks that match, and passes all others. */
    public void failIf(Predicate<BatchReport> fails) {
        rig.judge = batch -> CompletableFuture.completedFuture(
                fails.test(batch) ? new Verdict.Rejected("errors") : new Verdict.Passed());
    }

    /** Starts the group, and runs it until a check that matches. That check waits for the returned verdict. */
    public Waiting untilCheck(ControllerProcess process, ReleaseSpec spec, Predicate<BatchReport> waits) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        rig.judge = batch -> waits.test(batch) ? verdict : CompletableFuture.completedFuture(new Verdict.Passed());
        Release release = rig.start(process, spec);
        rig.until(() -> rig.checks.stream().anyMatch(waits) || release.result().isDone());
        assertThat(release.result()).as(rig::tail).isNotDone();
        return new Waiting(release, verdict);
    }

    public record Waiting(Release release, CompletableFuture<Verdict> verdict) {}

    public static int stage(BatchReport batch) {
        return batch.stage().orElseThrow().number();
    }

    public boolean isLocked(String cluster, String app) {
        return !Workloads.label(rig.stable(cluster, app), ReleaseLabels.RELEASE).isEmpty();
    }

    public boolean isAnyLocked() {
        return clusters.stream().anyMatch(cluster -> members().stream().anyMatch(app -> isLocked(cluster, app)));
    }

    /** Asserts that all members run this version everywhere, and that nothing is left behind. */
    public void assertAll(String version) {
        clusters.forEach(cluster -> assertAll(cluster, version));
    }

    public void assertAll(String cluster, String version) {
        assertThat(violations).as(rig::tail).isEmpty();
        members().forEach(app -> rig.assertClean(cluster, app, app + ":" + version, replicas.get(app)));
    }
}
