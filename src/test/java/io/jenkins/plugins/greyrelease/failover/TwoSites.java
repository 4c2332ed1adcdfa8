package io.jenkins.plugins.greyrelease.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A fixture with two data centres: {@code gd9} with the cluster {@code gd9-a}, and {@code nh} with the cluster
 * {@code nh-a}. The apps are in the namespace {@code shop}.
 */
final class TwoSites {
    static final String NS = Rig.NS;

    final VirtualTime time = new VirtualTime();
    private final Ids ids;
    final SimulatedFleet fleet;
    final SimulatedCluster source;
    final SimulatedCluster target;

    /** @param nodes the number of nodes in each cluster, with 16 cores each */
    TwoSites(long seed, int nodes) {
        ids = new SeededIds(new SplittableRandom(seed));
        ClusterSpec.Simulate machines = new ClusterSpec.Simulate(nodes, 1, "16", "64Gi");
        fleet = new SimulatedFleet(
                List.of(spec("gd9-a", machines), spec("nh-a", machines)), time, new SplittableRandom(seed));
        source = fleet.cluster("gd9-a");
        target = fleet.cluster("nh-a");
    }

    private static ClusterSpec spec(String name, ClusterSpec.Simulate machines) {
        return new ClusterSpec(
                name, name.replaceFirst("-.*", ""), new TreeMap<>(), List.of(), Optional.empty(), machines);
    }

    /** Creates the app in both clusters, with a Service. */
    TwoSites app(String name, int sourcePods, int targetPods, String cpu) {
        return app(name, sourcePods, targetPods, cpu, same -> same);
    }

    /** @param change a modification that is applied to both Deployments */
    TwoSites app(String name, int sourcePods, int targetPods, String cpu, UnaryOperator<DeploymentBuilder> change) {
        create(source, name, sourcePods, cpu, change);
        create(target, name, targetPods, cpu, change);
        return this;
    }

    private static void create(
            SimulatedCluster cluster, String name, int pods, String cpu, UnaryOperator<DeploymentBuilder> change) {
        DeploymentBuilder app = new DeploymentBuilder(Rig.deployment(name, pods, name + ":v1"))
                .editSpec()
                .editTemplate()
                .editSpec()
                .editFirstContainer()
                .withNewResources()
                .addToRequests("cpu", new Quantity(cpu))
                .endResources()
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec();
        put(cluster, Kind.DEPLOYMENT, change.apply(app).build());
        put(
                cluster,
                Kind.SERVICE,
                new ServiceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(NS)
                        .endMetadata()
                        .withNewSpec()
                        .addToSelector("app", name)
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build());
    }

    /** Makes the app depend on a ServiceAccount, a pull Secret, a ConfigMap and a PersistentVolumeClaim. */
    static DeploymentBuilder withDependencies(DeploymentBuilder app) {
        return app.editSpec()
                .editTemplate()
                .editSpec()
                .withServiceAccountName("cart")
                .addNewImagePullSecret("harbor")
                .editFirstContainer()
                .addNewEnvFrom()
                .withNewConfigMapRef("settings", false)
                .endEnvFrom()
                .endContainer()
                .addNewVolume()
                .withName("data")
                .withNewPersistentVolumeClaim("data", false)
                .endVolume()
                .endSpec()
                .endTemplate()
                .endSpec();
    }

    /** @param min the minimum number of replicas, or null for the Kubernetes default */
    static void autoscaler(SimulatedCluster cluster, String app, Integer min, int max) {
        put(cluster, Kind.HPA, autoscaler(app, min, max));
    }

    static HorizontalPodAutoscaler autoscaler(String app, Integer min, int max) {
        return new HorizontalPodAutoscalerBuilder()
                .withNewMetadata()
                .withName(app)
                .withNamespace(NS)
                .endMetadata()
                .withNewSpec()
                .withMinReplicas(min)
                .withMaxReplicas(max)
                .withNewScaleTargetRef("apps/v1", "Deployment", app)
                .endSpec()
                .build();
    }

    static <T extends HasMetadata> void put(SimulatedCluster cluster, Kind<T> kind, T object) {
        cluster.server().create(SimulatedCluster.OWNER, kind, object);
    }

    /** Waits until all pods are running. */
    TwoSites settled() {
        assertThat(fleet.settle(time, Duration.ofMinutes(30)))
                .as(() -> source.unsettled() + " " + target.unsettled())
                .isTrue();
        return this;
    }

    /** Returns the scope for moving all apps from gd9-a to nh-a. */
    FailoverScope scope(ControllerProcess process) {
        Fleet seen = new Fleet(fleet.clusters().stream()
                .map(each -> new FleetMember(each.member().spec(), process.cluster(each.port())))
                .toList());
        return new FailoverScope(
                List.of(seen.member("gd9-a").orElseThrow()),
                List.of(seen.member("nh-a").orElseThrow()),
                List.of(NS),
                List.of());
    }

    FailoverPlan plan() {
        return FailoverPlanner.of(survey());
    }

    SiteSurvey survey() {
        Scheduler scheduler = time;
        CompletableFuture<SiteSurvey> survey =
                SiteSurvey.of(scope(new ControllerProcess()), false, Registries.NONE, scheduler);
        until(survey::isDone);
        return survey.join();
    }

    void until(BooleanSupplier done) {
        assertThat(time.runUntil(done, time.elapsed().plus(Duration.ofHours(2))))
                .as(() -> "at " + time.elapsed())
                .isTrue();
    }

    Deployment app(SimulatedCluster cluster, String name) {
        ApiServer server = cluster.server();
        return server.get(Kind.DEPLOYMENT, NS, name);
    }

    private final Map<String, Integer> serving = new TreeMap<>();
    /** For each app, the lowest total of available pods across both clusters since {@link #watched} was called. */
    final Map<String, Integer> minAvailable = new TreeMap<>();

    /** Starts counting the apps' available pods at every change. */
    TwoSites watched() {
        for (SimulatedCluster cluster : fleet.clusters()) {
            cluster.server().list(Kind.POD, NS, null).forEach(pod -> count(null, pod));
        }
        minAvailable.putAll(serving);
        for (SimulatedCluster cluster : fleet.clusters()) {
            cluster.server().observe(change -> {
                if (change.object() instanceof Pod) {
                    count((Pod) change.before(), (Pod) change.after());
                }
            });
        }
        return this;
    }

    private void count(Pod before, Pod after) {
        int more = serves(after) - serves(before);
        if (more != 0) {
            String app =
                    (after == null ? before : after).getMetadata().getLabels().get("app");
            int now = serving.merge(app, more, Integer::sum);
            minAvailable.merge(app, now, Math::min);
        }
    }

    private static int serves(Pod pod) {
        boolean ready = pod != null
                && pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
        return ready ? 1 : 0;
    }

    /** The log lines of all runs. */
    final List<String> log = new ArrayList<>();
    /** The prompts that ask whether unreachable clusters are shut down. A test replies by completing the future. */
    final List<CompletableFuture<String>> confirmations = new ArrayList<>();

    /** The function that switches the traffic to the apps' new cluster; null if there is none. */
    Function<List<FailoverPlan.Move>, CompletableFuture<String>> trafficSwitch;

    /** Creates a failover that dies with the given process. */
    Failover failover(ControllerProcess process, FailoverSettings settings) {
        return new Failover(
                scope(process), settings, Registries.NONE, process.scheduler(time), ids, new FailoverHooks() {
                    @Override
                    public CompletableFuture<String> rollBack(
                            WaitingRelease release, List<String> off, Consumer<String> log) {
                        return CompletableFuture.failedFuture(new AssertionError("unexpected rollback of " + release));
                    }

                    @Override
                    public String by() {
                        return "ann";
                    }

                    @Override
                    public void log(String line) {
                        log.add(line);
                    }

                    @Override
                    public boolean switchesRequests() {
                        return trafficSwitch != null;
                    }

                    @Override
                    public CompletableFuture<String> switchRequests(List<FailoverPlan.Move> moves) {
                        return trafficSwitch.apply(moves);
                    }

                    @Override
                    public CompletableFuture<String> areOff(List<String> unreachable, String question) {
                        log.add(question);
                        confirmations.add(new CompletableFuture<>());
                        return confirmations.get(confirmations.size() - 1);
                    }
                });
    }

    FailoverResult run(boolean back) {
        return end(failover(new ControllerProcess(), settings(back)).start());
    }

    static FailoverSettings settings(boolean back) {
        return new FailoverSettings(back, false, false, false, Duration.ofSeconds(10), Duration.ofMinutes(30));
    }

    FailoverResult end(CompletableFuture<FailoverResult> result) {
        until(result::isDone);
        return result.join();
    }

    int replicas(SimulatedCluster cluster, String name) {
        return app(cluster, name).getSpec().getReplicas();
    }

    /** The failover labels on a Deployment or an autoscaler. */
    static List<String> failoverLabels(HasMetadata object) {
        return object.getMetadata().getLabels() == null
                ? List.of()
                : object.getMetadata().getLabels().keySet().stream()
                        .filter(key -> key.contains("grey-release/"))
                        .toList();
    }
}
