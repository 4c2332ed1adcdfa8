package io.jenkins.plugins.greyrelease.step.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A simulated cluster whose metrics lag behind. Every change to a pod or node is checked against the invariants of the
 * package, without using its code. A node has 10 cores, so 100 millicores are 1 %.
 */
final class World {
    static final String CLUSTER = "gd9";
    static final String TAINT = "grey-release/rebalance";
    static final int THRESHOLD = 8000;
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(15);

    final Rig rig;
    final SimulatedCluster cluster;
    final ApiServer server;
    final List<String> violations = new ArrayList<>();

    /** The pods that the step has evicted. */
    final List<Pod> evicted = new ArrayList<>();

    /** The millicores that each node uses outside of its pods. */
    final Map<String, Integer> background = new HashMap<>();

    /** The nodes whose metrics are missing, and those whose metrics are ten minutes old. */
    final Set<String> missing = new HashSet<>();

    final Set<String> stale = new HashSet<>();

    /** The apps whose pods must never be evicted. */
    final Set<String> pinned = new HashSet<>();

    /** Whether the metrics keep their values. */
    boolean frozen;

    /** Whether other operations move pods too, so that the step's metrics can be out of date. */
    boolean crowded;

    private final Map<String, Integer> usage = new HashMap<>();
    private final Map<String, Integer> minAvailable = new HashMap<>();
    private final Map<String, Duration> lastMove = new HashMap<>();
    private final Map<String, Duration> checkedAt = new HashMap<>();
    private final Map<String, Duration> changedAt = new HashMap<>();
    private final Set<String> requested = new HashSet<>();
    private List<GenericKubernetesResource> nodeMetrics = List.of();
    private List<GenericKubernetesResource> podMetrics = List.of();
    private String awaited = "";

    World(long seed, int nodes) {
        rig = new Rig(seed, new ClusterSpec.Simulate(nodes, 2, "10", "64Gi"), CLUSTER);
        cluster = rig.clusters.get(CLUSTER);
        server = cluster.server();
        server.nodeMetrics(namespace -> nodeMetrics);
        server.podMetrics(namespace -> podMetrics);
        server.observe(change -> {
            if (change.before() instanceof Pod before) {
                podChanged(before, (Pod) change.after(), change.who());
            } else if (change.before() instanceof Node before && change.who().equals(SimulatedClusterPort.WHO)) {
                nodeChanged(before, (Node) change.after());
            } else if (change.before() instanceof Deployment before && change.after() instanceof Deployment after) {
                deploymentChanged(before, after);
            }
        });
        scrape();
    }

    static String node(int number) {
        return CLUSTER + "-node-" + number;
    }

    /** Creates an app whose pods each use the given millicores. */
    World app(String name, int replicas, int millicores, Consumer<PodSpec> edit) {
        Deployment app = Rig.deployment(name, replicas, name + ":v1");
        PodSpec spec = app.getSpec().getTemplate().getSpec();
        app.getSpec().getTemplate().getMetadata().getLabels().put("team", "shop");
        spec.getContainers()
                .get(0)
                .setResources(new ResourceRequirementsBuilder()
                        .addToRequests("cpu", new Quantity("200m"))
                        .build());
        spec.getContainers()
                .get(0)
                .setReadinessProbe(new ProbeBuilder()
                        .withPeriodSeconds(2)
                        .withNewExec()
                        .withCommand("true")
                        .endExec()
                        .build());
        edit.accept(spec);
        rig.app(CLUSTER, app);
        usage.put(name, millicores);
        return this;
    }

    World app(String name, int replicas, int millicores) {
        return app(name, replicas, millicores, spec -> {});
    }

    World budget(String app, int pods) {
        minAvailable.put(app, pods);
        server.create(
                Rig.OWNER,
                Kind.PDB,
                new PodDisruptionBudgetBuilder()
                        .withNewMetadata()
                        .withName(app)
                        .withNamespace(Rig.NS)
                        .endMetadata()
                        .withNewSpec()
                        .withNewMinAvailable(pods)
                        .withSelector(Selector.of(Map.of("app", app)))
                        .endSpec()
                        .build());
        return this;
    }

    /** Waits until the pods are ready and the metrics show the current load. */
    World settle() {
        rig.time.advance(Duration.ofMinutes(1));
        return this;
    }

    /** Sets the background load of a node so that the node uses the given millicores. */
    World load(String node, int millicores) {
        background.merge(node, millicores - used(node), Integer::sum);
        return this;
    }

    /** The true usage of a node, in millicores. */
    int used(String node) {
        return background.getOrDefault(node, 0)
                + pods().stream()
                        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
                        .mapToInt(this::used)
                        .sum();
    }

    private int used(Pod pod) {
        return usage.getOrDefault(app(pod), 0);
    }

    static String app(Pod pod) {
        return Workloads.label(pod, "app");
    }

    List<Pod> pods() {
        return server.list(Kind.POD, null, null).stream()
                .filter(PodState::active)
                .toList();
    }

    List<Pod> pods(String app) {
        return server.list(Kind.POD, Rig.NS, Selector.of(Map.of("app", app))).stream()
                .filter(PodState::active)
                .toList();
    }

    private long ready(String app) {
        return pods(app).stream().filter(PodState::ready).count();
    }

    private void scrape() {
        if (!frozen) {
            Instant now = rig.time.now();
            Map<String, Integer> sums = new HashMap<>(background);
            pods().forEach(pod -> sums.merge(pod.getSpec().getNodeName(), used(pod), Integer::sum));
            nodeMetrics = cluster.nodes().names().stream()
                    .filter(node -> !missing.contains(node))
                    .map(node -> stale.contains(node)
                            ? MetricsObjects.ofNode(node, 0, now.minusSeconds(600))
                            : MetricsObjects.ofNode(node, sums.getOrDefault(node, 0), now))
                    .toList();
            podMetrics = pods().stream()
                    .map(pod -> MetricsObjects.ofPod(pod, used(pod), now))
                    .toList();
        }
        rig.time.after(SCRAPE_INTERVAL, this::scrape);
    }

    private void podChanged(Pod before, Pod after, String who) {
        boolean ends = PodState.active(before) && (after == null || !PodState.active(after));
        // A controller can delete the pod while the request for its eviction is on its way.
        if (ends
                && who.equals(SimulatedClusterPort.WHO)
                && requested.contains(before.getMetadata().getUid())) {
            checkEviction(before);
        }
        boolean isolated = after != null && !app(before).isEmpty() && app(after).isEmpty();
        if (isolated
                && PodState.ready(before)
                && ready(app(before)) < Math.max(1, minAvailable.getOrDefault(app(before), 0))) {
            violations.add("the isolation of " + before.getMetadata().getName() + " left too few pods");
        }
        if (!awaited.isEmpty()
                && !ends
                && ready(awaited) >= Workloads.desired(rig.stable(CLUSTER, awaited), Optional.<Deployment>empty())) {
            awaited = "";
        }
    }

    private void checkEviction(Pod pod) {
        String app = app(pod);
        String node = pod.getSpec().getNodeName();
        Duration now = rig.time.elapsed();
        require(!app.isEmpty() && !pinned.contains(app), pod, "is pinned or isolated");
        require(awaited.isEmpty(), pod, "follows a pod of " + awaited + " that has no ready replacement");
        require(ready(app) >= Math.max(1, minAvailable.getOrDefault(app, 0)), pod, "leaves too few ready pods");
        require(
                !lastMove.containsKey(app) || now.minus(lastMove.get(app)).toMinutes() >= 60,
                pod,
                "is in its cool-down");
        require(
                !changedAt.containsKey(app) || changedAt.get(app).compareTo(checkedAt.get(app)) >= 0 || isAtRest(app),
                pod,
                "is being released");
        require(!missing.contains(node) && !stale.contains(node), pod, "is on a node without metrics");
        require(isTainted(server.get(Kind.NODE, null, node)), pod, "is on a node without the taint");
        require(crowded || used(node) + used(pod) >= THRESHOLD, pod, "is on a node that is not overloaded");
        require(
                crowded
                        || cluster.nodes().names().stream()
                                .anyMatch(other -> !other.equals(node)
                                        && !missing.contains(other)
                                        && !stale.contains(other)
                                        && used(other) + used(pod) < THRESHOLD),
                pod,
                "fits nowhere");
        evicted.add(pod);
        lastMove.put(app, now);
        awaited = app;
    }

    private boolean isAtRest(String app) {
        return Workloads.label(rig.stable(CLUSTER, app), ReleaseLabels.RELEASE).isEmpty()
                && pods(app).stream()
                                .map(pod -> pod.getSpec().getContainers().get(0).getImage())
                                .distinct()
                                .count()
                        == 1;
    }

    /** Nothing can exclude a rollout that starts between the last check and the eviction, so both times are noted. */
    private void deploymentChanged(Deployment before, Deployment after) {
        String app = after.getMetadata().getName();
        boolean isLocked = Workloads.label(before, ReleaseLabels.RELEASE).isEmpty()
                && !Workloads.label(after, ReleaseLabels.RELEASE).isEmpty();
        if (isLocked || !before.getSpec().getTemplate().equals(after.getSpec().getTemplate())) {
            changedAt.putIfAbsent(app, rig.time.elapsed());
        }
    }

    private void require(boolean holds, Pod pod, String problem) {
        if (!holds) {
            violations.add("at " + rig.time.elapsed() + ", the evicted pod "
                    + pod.getMetadata().getName() + " " + problem);
        }
    }

    private void nodeChanged(Node before, Node after) {
        boolean isOurs = isTainted(before) != isTainted(after);
        if (isOurs && !foreignFields(before).equals(foreignFields(after))) {
            violations.add(
                    "a write changed other fields of " + before.getMetadata().getName());
        }
    }

    private static List<Object> foreignFields(Node node) {
        Map<String, String> labels = new TreeMap<>(node.getMetadata().getLabels());
        labels.remove(TAINT);
        return List.of(
                labels,
                node.getMetadata().getAnnotations(),
                Boolean.TRUE.equals(node.getSpec().getUnschedulable()),
                node.getSpec().getTaints().stream()
                        .filter(taint -> !taint.getKey().equals(TAINT))
                        .toList());
    }

    private static boolean isTainted(Node node) {
        return node.getSpec().getTaints().stream()
                .anyMatch(taint -> taint.getKey().equals(TAINT));
    }

    List<String> tainted() {
        return server.list(Kind.NODE, null, null).stream()
                .filter(node ->
                        isTainted(node) || node.getMetadata().getLabels().containsKey(TAINT))
                .map(node -> node.getMetadata().getName())
                .toList();
    }

    void assertClean() {
        assertThat(violations).isEmpty();
        assertThat(tainted()).isEmpty();
        assertThat(server.list(Kind.DEPLOYMENT, null, null))
                .noneMatch(app -> DrainReservation.on(app).isPresent());
    }

    /** Runs the step to its end. The arguments are pairs of a name and a value. */
    Run run(Object... arguments) {
        Run run = new Run(arguments).start();
        rig.until(run::isOver);
        return run;
    }

    /** Starts another step in its own process. */
    CompletableFuture<StepOutcome> start(StepTask task) {
        Fleet fleet = new Fleet(List.of(new FleetMember(cluster.member().spec(), rig.port(CLUSTER))));
        return new TaskRunner(task, new FakeHost(fleet, rig.time), TaskRunner.Rules.NONE).start();
    }

    /** One call of the step. Its stored state survives a restart. */
    final class Run {
        final FaultyCluster port = rig.port(CLUSTER);
        final List<String> log = new ArrayList<>();
        ControllerProcess process;
        TaskRunner runner;
        private final Map<String, Object> given = new HashMap<>(Map.of("cluster", CLUSTER));
        private CompletableFuture<StepOutcome> outcome;
        private Map<String, String> notes = Map.of();
        private Duration lastRead = Duration.ZERO;

        Run(Object... arguments) {
            for (int i = 0; i < arguments.length; i += 2) {
                given.put((String) arguments[i], arguments[i + 1]);
            }
        }

        Run start() {
            process = new ControllerProcess();
            FleetMember member = new FleetMember(cluster.member().spec(), process.cluster(observed()));
            FakeHost host = new FakeHost(new Fleet(List.of(member)), process.scheduler(rig.time)) {
                @Override
                public Ids ids() {
                    return rig.ids();
                }

                @Override
                public void log(String line) {
                    Run.this.log.add(line);
                }
            };
            host.notes.putAll(notes);
            notes = host.notes;
            runner = new TaskRunner(RebalanceArgs.from(given), host, TaskRunner.Rules.NONE);
            outcome = runner.start();
            return this;
        }

        /** Notes the evictions of this run, to tell them from those of a drain. */
        private Cluster observed() {
            return (Cluster) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, args) -> {
                        if (method.getName().equals("get") && args[0] == Kind.DEPLOYMENT) {
                            lastRead = rig.time.elapsed();
                        } else if (method.getName().equals("delete") && args[0] != Kind.LEASE) {
                            violations.add("deleted " + args[2]);
                        } else if (method.getName().equals("evict")) {
                            String uid = ((DeleteOptions) args[2]).uid().orElseThrow();
                            String pod = (String) args[1];
                            requested.add(uid);
                            checkedAt.put(pod.substring(0, pod.indexOf('-')), lastRead);
                            return port.evict((String) args[0], pod, (DeleteOptions) args[2])
                                    .whenComplete((done, failure) -> requested.remove(uid));
                        }
                        return method.invoke(port, args);
                    });
        }

        boolean isOver() {
            return outcome.isDone() || !process.alive();
        }

        StepOutcome outcome() {
            assertThat(outcome).as(this::toString).isDone();
            return outcome.join();
        }

        Run assertEnded(StepOutcome.Status status) {
            assertThat(outcome().status()).as(this::toString).isEqualTo(status);
            return this;
        }

        @Override
        public String toString() {
            return String.join("\n", log) + "\n" + outcome.getNow(null);
        }
    }
}
