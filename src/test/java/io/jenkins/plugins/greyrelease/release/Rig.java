package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.Invariants;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.WatchedApp;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviours;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A test fixture of simulated clusters, their apps and a release engine. Invariants are monitored once {@link #settled}
 * has been called. {@link #until}, {@link #end} and {@link #assertClean} throw an error if an invariant was violated.
 */
public final class Rig implements ReleaseHooks {
    public static final String NS = "shop";
    public static final String OWNER = SimulatedCluster.OWNER;

    public final VirtualTime time = new VirtualTime();
    public final Map<String, SimulatedCluster> clusters = new LinkedHashMap<>();
    public final Map<String, ApiServer> servers = new LinkedHashMap<>();
    public final Map<String, FaultyCluster> ports = new LinkedHashMap<>();
    public final Map<String, ImageBehaviours> images = new LinkedHashMap<>();
    public final List<String> log = new ArrayList<>();
    public final List<BatchReport> checks = new ArrayList<>();
    /**
     * The futures returned to the engine, one per check. The engine cancels a future when it no longer needs the
     * verdict.
     */
    final List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();

    public Function<BatchReport, CompletableFuture<Verdict>> judge =
            batch -> CompletableFuture.completedFuture(new Verdict.Passed());
    /** Called when a release's status may have changed. */
    Runnable onChange = () -> {};

    public final Invariants invariants;

    public Deployer deployer = Deployer.NONE;
    /** The image registries. Cluster {@code gd9-a} is in data centre {@code gd9}. */
    public Registries registries = Registries.NONE;
    /** The release's maxUnavailable, which the invariants enforce. Set this field before calling {@link #settled}. */
    String maxUnavailable = "0";

    private final Map<String, ReleaseSpec> specs = new TreeMap<>();
    /** The cluster and name of each app that is not monitored yet. */
    private final List<Map.Entry<String, String>> apps = new ArrayList<>();

    private final SplittableRandom random;
    private final Ids ids;
    private ReleaseEngine process;

    public Rig(long seed, String... names) {
        this(seed, ClusterSpec.Simulate.DEFAULT, names);
    }

    /** @param machines the nodes of every cluster */
    public Rig(long seed, ClusterSpec.Simulate machines, String... names) {
        random = new SplittableRandom(seed);
        ids = ids(random.split());
        invariants = new Invariants(time, "a Rig with seed " + seed);
        for (String name : names) {
            String idc = name.replaceFirst("-.*", "");
            ClusterSpec spec = new ClusterSpec(name, idc, new TreeMap<>(), List.of(), Optional.empty(), machines);
            SimulatedCluster cluster = new SimulatedCluster(spec, time, random);
            clusters.put(name, cluster);
            servers.put(name, cluster.server());
            images.put(name, cluster.images());
            ports.put(name, cluster.port());
        }
        process = newEngine();
    }

    /** Returns the fleet as seen by the given process. */
    public Fleet fleet(ControllerProcess controller) {
        return new Fleet(clusters.values().stream()
                .map(cluster -> cluster.member())
                .map(member -> new FleetMember(member.spec(), controller.cluster(ports.get(member.name()))))
                .toList());
    }

    /** Returns the seeded ID generator. */
    public Ids ids() {
        return ids;
    }

    private static Ids ids(SplittableRandom own) {
        return length -> {
            StringBuilder id = new StringBuilder();
            for (int i = 0; i < length; i++) {
                id.append(Character.forDigit(i == 0 ? 10 + own.nextInt(26) : own.nextInt(36), 36));
            }
            return id.toString();
        };
    }

    /** Creates an engine that reaches the clusters through {@link #ports}. */
    ReleaseEngine newEngine() {
        return buildEngine(time, ports::get);
    }

    /** Creates an engine that stops when the given process dies. */
    public ReleaseEngine createEngine(ControllerProcess controller) {
        return buildEngine(controller.scheduler(time), name -> controller.cluster(ports.get(name)));
    }

    /** Creates an engine with its own scheduler and cluster connections. */
    public ReleaseEngine buildEngine(Scheduler scheduler, Function<String, Cluster> reach) {
        List<FleetMember> members = clusters.values().stream()
                .map(SimulatedCluster::member)
                .map(member ->
                        new FleetMember(member.spec(), reach.apply(member.spec().name())))
                .toList();
        return new ReleaseEngine(() -> new Fleet(members), () -> registries, scheduler, ids, "test");
    }

    /** Creates another connection to a cluster, with independent faults. */
    public FaultyCluster port(String cluster) {
        return new FaultyCluster(new SimulatedClusterPort(servers.get(cluster), time, random), time, random);
    }

    /** Creates the app with a Service in every cluster. */
    public Rig app(String app, int replicas) {
        servers.keySet().forEach(cluster -> app(cluster, app, replicas));
        return this;
    }

    /** Creates the app with a Service in one cluster. */
    public Rig app(String cluster, String app, int replicas) {
        return app(cluster, deployment(app, replicas, app + ":v1"));
    }

    /** Creates this Deployment in one cluster, with a Service for its pods. */
    public Rig app(String cluster, Deployment deployment) {
        servers.get(cluster).create(OWNER, Kind.DEPLOYMENT, deployment);
        servers.get(cluster).create(OWNER, Kind.SERVICE, service(deployment));
        apps.add(Map.entry(cluster, deployment.getMetadata().getName()));
        return this;
    }

    public static Deployment deployment(String app, int replicas, String image) {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName(app)
                .withNamespace(NS)
                .addToLabels("app", app)
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .addToMatchLabels("app", app)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", app)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("server")
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static io.fabric8.kubernetes.api.model.Service service(Deployment of) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName(of.getMetadata().getName())
                .withNamespace(NS)
                .endMetadata()
                .withNewSpec()
                .withSelector(of.getSpec().getTemplate().getMetadata().getLabels())
                .addNewPort()
                .withPort(80)
                .withTargetPort(new IntOrString(8080))
                .endPort()
                .endSpec()
                .build();
    }

    /** Returns a builder for a release of {@code <app>:v2} in all clusters. */
    public Specs specs(String app, BatchSize... batches) {
        return Specs.of(app).clusters(List.copyOf(servers.keySet())).batches(batches);
    }

    ReleaseSpec spec(String app, Spread spread, OnFailure onFailure, BatchSize... batches) {
        return specs(app, batches).spread(spread).onFailure(onFailure).build();
    }

    public static BatchSize pods(int count) {
        return new BatchSize.Pods(count);
    }

    static BatchSize percent(int share) {
        return new BatchSize.Percent(share);
    }

    public static BatchSize rest() {
        return new BatchSize.Rest();
    }

    /** Prevents pods with this image from ever becoming ready. Existing pods that run the image are recreated. */
    public void breakImage(String cluster, String image) {
        images.get(cluster).set(image, ImageBehaviour.NORMAL.neverReady());
        replacePods(cluster, image);
    }

    /** Deletes all pods of this image, so that their controllers recreate them. */
    public void replacePods(String cluster, String image) {
        ApiServer server = servers.get(cluster);
        server.list(Kind.POD, NS, null).stream()
                .filter(pod -> image.equals(image(pod)))
                .forEach(pod ->
                        server.delete("node", Kind.POD, NS, pod.getMetadata().getName(), DeleteOptions.BACKGROUND));
    }

    public List<Lease> leases(String cluster) {
        return servers.get(cluster).list(Kind.LEASE, NS, null);
    }

    /** Advances time by two minutes, and starts monitoring newly added apps. */
    public Rig settled() {
        time.advance(Duration.ofMinutes(2));
        apps.forEach(app -> invariants.watch(
                servers.get(app.getKey()), new WatchedApp(NS, app.getValue(), maxUnavailable, Duration.ZERO)));
        apps.clear();
        return this;
    }

    /** Starts or resumes a release in the current engine. */
    public Release start(ReleaseSpec spec) {
        return start(spec, IfBusy.REFUSE);
    }

    public Release start(ReleaseSpec spec, IfBusy ifBusy) {
        specs.put(spec.app(), spec);
        return process.start(spec, this, ifBusy);
    }

    /** Starts or resumes a release in an engine that stops when the given process dies. */
    public Release start(ControllerProcess controller, ReleaseSpec spec) {
        specs.put(spec.app(), spec);
        return createEngine(controller).start(spec, this, IfBusy.REFUSE);
    }

    /** Runs the step again in a new engine, as after a crash. */
    public Release rerun(ReleaseSpec spec) {
        process = newEngine();
        return start(spec);
    }

    /** Runs a release in the given process. If that process dies, reruns the release in a new engine. */
    public ReleaseResult runWithRecovery(ControllerProcess controller, ReleaseSpec spec) {
        Release first = createEngine(controller).start(spec, this, IfBusy.REFUSE);
        until(() -> first.result().isDone() || !controller.alive());
        return end(controller.alive() ? first : rerun(spec));
    }

    public void until(BooleanSupplier done) {
        boolean reached = time.runUntil(done, time.elapsed().plus(Duration.ofHours(2)));
        throwIfViolated();
        assertThat(reached).as(() -> "at " + time.elapsed() + "\n" + tail()).isTrue();
    }

    /** Runs until an event line contains this text. */
    public void untilLogged(String text) {
        until(() -> hasLogged(text));
    }

    /** Whether an event line, {@code KIND cluster text}, contains this text. */
    public boolean hasLogged(String text) {
        return log.stream().anyMatch(line -> line.contains(text));
    }

    private void throwIfViolated() {
        try {
            invariants.throwIfAny();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + tail(), e);
        }
    }

    public ReleaseResult end(Release release) {
        until(release.result()::isDone);
        return release.result().join();
    }

    public String tail() {
        return String.join("\n", log.subList(Math.max(0, log.size() - 60), log.size()));
    }

    public Deployment stable(String cluster, String app) {
        return servers.get(cluster).get(Kind.DEPLOYMENT, NS, app);
    }

    /** Edits a Deployment on behalf of another client. */
    public void edit(String cluster, String app, UnaryOperator<DeploymentBuilder> change) {
        DeploymentBuilder changed = change.apply(new DeploymentBuilder(stable(cluster, app)));
        servers.get(cluster).update(OWNER, Kind.DEPLOYMENT, changed.build());
    }

    /** Changes a Deployment's image on behalf of another client. */
    public void setImage(String cluster, String app, String image) {
        edit(cluster, app, deployment -> deployment
                .editSpec()
                .editTemplate()
                .editSpec()
                .editFirstContainer()
                .withImage(image)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec());
    }

    public long pods(String cluster, String image) {
        return pods(cluster, image, null);
    }

    private long pods(String cluster, String image, LabelSelector selector) {
        return servers.get(cluster).list(Kind.POD, NS, selector).stream()
                .filter(p -> p.getMetadata().getDeletionTimestamp() == null)
                .filter(p -> image.equals(image(p)))
                .count();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }

    /** Asserts that the release left nothing behind and that all pods run this image. */
    public void assertClean(String cluster, String app, String image, int replicas) {
        ApiServer server = servers.get(cluster);
        assertThat(server.list(Kind.DEPLOYMENT, NS, null).stream()
                        .map(d -> d.getMetadata().getName())
                        .filter(n -> n.equals(app) || n.matches(app + "-[a-z0-9]{5}")))
                .as(this::tail)
                .containsExactly(app);
        Deployment stable = stable(cluster, app);
        assertThat(stable.getMetadata().getLabels().keySet()).noneMatch(l -> l.startsWith("grey-release/"));
        assertThat(stable.getSpec().getReplicas()).isEqualTo(replicas);
        assertThat(stable.getSpec().getPaused()).isNotEqualTo(Boolean.TRUE);
        assertThat(pods(cluster, image, stable.getSpec().getSelector()))
                .as(this::tail)
                .isEqualTo(replicas);
        assertThat(server.list(Kind.LEASE, NS, null).stream()
                        .filter(l -> l.getMetadata().getName().equals("grey-release-" + app)))
                .isEmpty();
        invariants.ended(cluster, app);
        throwIfViolated();
    }

    @Override
    public CompletableFuture<Verdict> check(BatchReport batch) {
        checks.add(batch);
        CompletableFuture<Verdict> verdict = judge.apply(batch).thenApply(given -> {
            if (given instanceof Verdict.Passed) {
                permit(batch);
            }
            return given;
        });
        verdicts.add(verdict);
        return verdict;
    }

    /**
     * Tells the invariant checker that the batch after the given one is approved. The approval applies to every cluster
     * that takes part in the given batch.
     */
    private void permit(BatchReport batch) {
        if (batch.stage().isPresent()) {
            batch.places().forEach(each -> invariants.permit(each.cluster(), each.stable(), batch.batch() + 1));
            return;
        }
        List<String> together =
                batch.places().stream().map(BatchReport.ClusterEntry::cluster).toList();
        String app = batch.places().get(0).stable();
        ReleaseSpec spec = specs.get(app);
        List<String> allowed = spec != null && spec.batches().spread() != Spread.SEQUENCE ? spec.clusters() : together;
        allowed.forEach(cluster -> invariants.permit(cluster, app, batch.batch() + 1));
    }

    @Override
    public void event(ReleaseEvent event) {
        log.add(time.elapsed().toMillis() + " " + event.kind() + " "
                + event.cluster().orElse("-") + " " + event.text());
    }

    @Override
    public String by() {
        return "run shop/cart#7";
    }

    @Override
    public void changed() {
        onChange.run();
    }

    @Override
    public Deployer deployer() {
        return deployer;
    }
}
