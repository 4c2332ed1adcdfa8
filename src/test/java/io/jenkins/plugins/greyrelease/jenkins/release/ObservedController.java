package io.jenkins.plugins.greyrelease.jenkins.release;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.failover.MoveProgress;
import io.jenkins.plugins.greyrelease.gitlab.Commits;
import io.jenkins.plugins.greyrelease.gitlab.GitLab;
import io.jenkins.plugins.greyrelease.http.HttpCaller;
import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.layer.LayerSpec;
import io.jenkins.plugins.greyrelease.image.layer.Layers;
import io.jenkins.plugins.greyrelease.image.layer.LocalLayers;
import io.jenkins.plugins.greyrelease.jira.Jira;
import io.jenkins.plugins.greyrelease.jira.Tickets;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.LogSource;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.PodRequest;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.metric.MetricServers;
import io.jenkins.plugins.greyrelease.metric.MetricSource;
import io.jenkins.plugins.greyrelease.notify.Destination;
import io.jenkins.plugins.greyrelease.notify.LinkStore;
import io.jenkins.plugins.greyrelease.notify.NoticeForm;
import io.jenkins.plugins.greyrelease.notify.NotificationSender;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.rehearsal.scene.Discovery;
import io.jenkins.plugins.greyrelease.rehearsal.scene.FleetPods;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedBuilder;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedRegistries;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpCall;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import io.jenkins.plugins.greyrelease.simulator.service.FakeGitLab;
import io.jenkins.plugins.greyrelease.simulator.service.FakeJira;
import io.jenkins.plugins.greyrelease.simulator.service.FakeMetricServers;
import io.jenkins.plugins.greyrelease.simulator.service.FakeNetwork;
import io.jenkins.plugins.greyrelease.simulator.service.FakeSonar;
import io.jenkins.plugins.greyrelease.sonar.GateWebhooks;
import io.jenkins.plugins.greyrelease.sonar.Sonar;
import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Runs steps as a Jenkins controller does, against simulated clusters and services, and records every request. The apps
 * shop/cart, shop2/cart and pay/cart run in each of the clusters east, west and north.
 */
final class ObservedController {
    static final String RUN = "shop/release#12";
    static final String RELEASE = "canaryBatch: {app: cart, namespace: shop, clusters: [east],"
            + " image: 'reg.example/shop/cart:2', batches: [1, rest], traffic: {weights: [30, 100]}}";
    static final List<String> CHATS = List.of("slack", "teams", "dingtalk", "feishu", "wecom", "json");
    static final List<String> SOURCES = List.of("prometheus", "elasticsearch", "skywalking", "http");

    private static final String FLEET = """
            clusters:
              - {name: east, testEnvironments: {prefix: env-, quota: {pods: 9}}, simulate: {nodes: 3, racks: 3, nodeCpu: 32, nodeMemory: 128Gi}}
              - {name: west, testEnvironments: {prefix: env-, quota: {pods: 9}}, simulate: {nodes: 3, racks: 3, nodeCpu: 32, nodeMemory: 128Gi}}
              - {name: north, testEnvironments: {prefix: env-, quota: {pods: 9}}, simulate: {nodes: 3, racks: 3, nodeCpu: 32, nodeMemory: 128Gi}}
            registries:
              - {name: main, url: 'https://reg.example'}
              - {name: copy, url: 'https://copy.example'}
            builds: {cluster: east, namespace: shop, image: 'reg.example/tools/buildkit:1'}
            """;

    private static final String APP = """
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cart, namespace: NS}
            spec:
              replicas: 3
              selector: {matchLabels: {app: cart}}
              template:
                metadata: {labels: {app: cart}}
                spec:
                  containers:
                    - {name: cart, image: 'reg.example/shop/cart:1', resources: {requests: {cpu: 2, memory: 4Gi}}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: cart, namespace: NS}
            spec: {selector: {app: cart}, ports: [{port: 80}]}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: {name: cart, namespace: NS}
            spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: cart, port: 80}]}]}
            """;

    private static final Map<String, String> FILES = Map.of(
            "base/image.yaml", "{from: 'reg.example/shop/cart:1', into: /app}",
            "docker/Dockerfile", "FROM reg.example/shop/cart:1\n",
            "nodes.csv", "node,rack\neast-node-1,r1\nwest-node-1,r2\nnorth-node-1,r2\n");

    /**
     * A call to a cluster.
     *
     * @param namespace empty for all namespaces or for a cluster-scoped kind
     * @param granted whether the step had been granted access to this cluster and namespace before it made the call
     */
    record Call(String cluster, String namespace, String verb, Kind<?> kind, boolean granted) {}

    final VirtualTime time = new VirtualTime();
    final MemoryStore disk = new MemoryStore();
    final List<Call> calls = new ArrayList<>();
    final List<HttpCall> requests = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    final List<ManagedRelease> releases = new ArrayList<>();
    final List<MoveProgress> moves = new ArrayList<>();
    final SimulatedFleet clusters;
    final FakeMetricServers metrics;
    final RunNotifier notifier;

    /** The folder restriction: whether a step may use a given cluster and namespace. */
    BiPredicate<String, String> allowed = (cluster, namespace) -> true;

    private final Ids ids = new SeededIds(new SplittableRandom(1));
    private final FleetSpec spec = FleetReader.read("fleet.yaml", FLEET);
    private final Path workspace;
    private final Registries registries;
    private final ExternalServices services;
    private final ManagedReleases managed;

    ObservedController(Path workspace) throws IOException {
        this.workspace = workspace;
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.createDirectories(workspace.resolve(file.getKey()).getParent());
            Files.writeString(workspace.resolve(file.getKey()), file.getValue());
        }
        String apps = APP.replace("NS", "shop") + APP.replace("NS", "shop2") + APP.replace("NS", "pay");
        clusters =
                new StandaloneClusters(spec, Manifests.parse("apps.yaml", apps, "default"), List.of(), time, 1).fleet();
        for (String namespace : List.of("shop", "shop2", "pay")) {
            GenericKubernetesResource object = Json.convertValue(
                    Map.of("apiVersion", "v1", "kind", "Namespace", "metadata", Map.of("name", namespace)),
                    Kind.NAMESPACE.type());
            clusters.clusters().forEach(each -> each.server().create(SimulatedCluster.OWNER, Kind.NAMESPACE, object));
        }
        SimulatedRegistries simulated = new SimulatedRegistries(spec.registries(), time, ids);
        simulated.fill(clusters, Discovery.Found.of(List.of(), List.of("reg.example/shop/cart:2")));
        clusters.clusters()
                .forEach(cluster -> cluster.images().work("*buildkit*", new SimulatedBuilder(simulated::at)::work));
        registries = simulated.registries();
        var pinned = simulated.named("main").digest("shop/cart", "2").orElseThrow();
        metrics = new FakeMetricServers(
                time, new FleetPods(clusters.clusters()), Set.of("reg.example/shop/cart:2@" + pinned));
        RetryingClient client = new RetryingClient(network(), time, ids, RetryPolicy.USUAL);
        services = services(client);
        List<Destination> chats = CHATS.stream().map(form -> chat(form, client)).toList();
        notifier = new RunNotifier(
                new NotificationSender(() -> chats, time, log::add),
                new Tickets(services::jira, time, LinkStore.none(), (run, line) -> log.add(line), run -> false),
                new Commits(services::gitlab, time, LinkStore.none(), (run, line) -> log.add(line), run -> false));
        Access releaseAccess = new Access();
        managed = new ManagedReleases(
                new ReleaseServices(
                        new ReleaseEngine(() -> releaseAccess.fleet, () -> registries, time, ids, "test"),
                        () -> releaseAccess.fleet,
                        () -> registries,
                        () -> services,
                        time,
                        disk,
                        (run, namespace, names) -> releaseAccess.problems(namespace, names, List.of()),
                        notifier,
                        run -> "https://jenkins.example/12/"),
                ids,
                name -> StepCatalog.named(name).orElseThrow());
        managed.resume(run -> true);
    }

    private FakeNetwork network() {
        Map<String, Function<HttpCall, HttpReply>> sites = new TreeMap<>();
        sites.put("sonar", new FakeSonar(time).createOnDemand()::handle);
        sites.put("jira", new FakeJira(false, time).createOnDemand()::handle);
        sites.put("gitlab", new FakeGitLab().createOnDemand()::handle);
        SOURCES.forEach(type -> sites.put(type, metrics.site(type)));
        byte[] accepted = "{\"code\":0,\"errcode\":0}".getBytes(StandardCharsets.UTF_8);
        CHATS.forEach(form -> sites.put(form, call -> HttpReply.of(200, "application/json", accepted)));
        FakeNetwork network = new FakeNetwork(time);
        sites.forEach((name, site) -> network.with(url(name), call -> {
            requests.add(call);
            return site.apply(call);
        }));
        return network;
    }

    private static String url(String system) {
        return "https://" + system + ".example";
    }

    private ExternalServices services(RetryingClient client) {
        return new ExternalServices(
                Optional.of(new Sonar(url("sonar"), ServiceLogin.Anonymous::new, client, new GateWebhooks(time), ids)),
                Optional.of(new Jira(url("jira"), ServiceLogin.Anonymous::new, client)),
                Optional.of(new GitLab(url("gitlab"), ServiceLogin.Anonymous::new, client)),
                SOURCES.stream()
                        .map(type -> new MetricServers(
                                type,
                                type,
                                () -> Extensions.INCLUDED.named(MetricSource.class, type),
                                url(type),
                                ServiceLogin.Anonymous::new,
                                new HttpCaller(type, client)))
                        .toList(),
                Optional.empty(),
                Map.of());
    }

    private static Destination chat(String form, RetryingClient client) {
        return new Destination(
                form,
                URI.create(url(form) + "/hook"),
                () -> Extensions.INCLUDED.named(NoticeForm.class, form),
                () -> "s3cret",
                () -> new ServiceLogin.Bearer("t0ken"),
                Set.of(),
                client);
    }

    /** Reads a step from YAML such as {@code logGate: {pattern: ERROR}}. */
    static Map.Entry<StepSpec, Map<String, Object>> parse(String step) {
        String name = step.substring(0, step.indexOf(':'));
        Map<String, Object> arguments = new LinkedHashMap<>();
        Object yaml = new Load(LoadSettings.builder().build()).loadFromString(step.substring(name.length() + 1));
        ((Map<?, ?>) yaml).forEach((key, value) -> arguments.put((String) key, value));
        return Map.entry(StepCatalog.named(name).orElseThrow(), arguments);
    }

    /**
     * Starts a release of the app shop/cart in the cluster named "east", and runs {@code step} as the check of a batch.
     * Returns the outcome of {@code step}, not the outcome of the release.
     */
    StepOutcome runInBlock(Map.Entry<StepSpec, Map<String, Object>> step, Runnable before) {
        CompletableFuture<StepOutcome> inner = new CompletableFuture<>();
        await(start(parse(RELEASE), Optional.empty(), batch -> {
            before.run();
            return start(step, batch, none -> passed()).thenApply(end -> {
                inner.complete(end);
                // Rejecting the batch rolls the release back, so that the next call starts from the old version again.
                return new Verdict.Rejected(end.message());
            });
        }));
        return await(inner);
    }

    /** Returns the requests that have been sent to the given system. */
    List<HttpCall> requestsTo(String system) {
        return requests.stream()
                .filter(call -> call.uri().toString().startsWith(url(system)))
                .toList();
    }

    /** Links a ticket and a merge request to the run. */
    void followRun() {
        run("jiraChange: {issue: CHG-1}");
        run("gitlabReport: {project: shop/cart, commit: " + "a".repeat(40) + "}");
    }

    /** Runs a step whose block passes. */
    StepOutcome run(String step) {
        return await(start(parse(step), Optional.empty(), batch -> passed()));
    }

    static CompletableFuture<Verdict> passed() {
        return CompletableFuture.completedFuture(new Verdict.Passed());
    }

    /** Waits for the step, and then for its notifications. */
    StepOutcome await(CompletableFuture<StepOutcome> outcome) {
        if (!time.runUntil(outcome::isDone, time.elapsed().plus(Duration.ofHours(2)))) {
            throw new AssertionError("the step did not finish:\n" + String.join("\n", log));
        }
        time.advance(Duration.ofMinutes(2));
        return outcome.join();
    }

    /**
     * Starts a release or a task.
     *
     * @param batch the enclosing batch, if the step runs inside the block of a release
     * @param block the step's own block
     */
    CompletableFuture<StepOutcome> start(
            Map.Entry<StepSpec, Map<String, Object>> step,
            Optional<EnclosingBatch> batch,
            Function<Optional<EnclosingBatch>, CompletableFuture<Verdict>> block) {
        Optional<StepTask> task = StepCatalog.task(step.getKey(), step.getValue());
        if (task.flatMap(StepTask::canaryBatch).isPresent()) {
            return start(
                    Map.entry(StepCatalog.CANARY_BATCH, task.get().canaryBatch().get()), batch, block);
        }
        Callbacks callbacks = new Callbacks(batch, block);
        if (task.isEmpty()) {
            releases.add(managed.startOrAttach(null, RUN, step.getKey(), step.getValue(), callbacks));
            return callbacks.outcome;
        }
        Access access = new Access();
        TaskEnvironment host = new TaskEnvironment(
                new RunRef(RUN, "https://jenkins.example/12/"),
                callbacks,
                new TaskEnvironment.Controller(
                        () -> access.fleet, () -> services, () -> registries, time, notifier, managed));
        return new TaskRunner(task.get(), host, access).start();
    }

    /** One step's view of the fleet and of the folder restriction. */
    private final class Access implements TaskRunner.Rules {
        private final Set<List<String>> granted = new HashSet<>();
        final Fleet fleet = new Fleet(
                spec.clusters().stream()
                        .map(each -> new FleetMember(
                                each, observed(clusters.cluster(each.name()).port())))
                        .toList(),
                spec.builds());

        @Override
        public List<String> problems(String namespace, List<String> names, List<String> pushes) {
            List<String> problems = names.stream()
                    .filter(name -> !allowed.test(name, namespace))
                    .map(name -> "forbidden: " + name + "/" + namespace)
                    .toList();
            if (problems.isEmpty()) {
                names.forEach(name -> granted.add(List.of(name, namespace)));
            }
            return problems;
        }

        private Cluster observed(Cluster cluster) {
            return (Cluster) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, args) -> {
                        if (args != null && method.getDeclaringClass() == Cluster.class) {
                            record(cluster.name(), method, args);
                        }
                        return method.invoke(cluster, args);
                    });
        }

        private void record(String cluster, Method method, Object[] args) {
            Kind<?> kind = args[0] instanceof Kind<?> given ? given : Kind.POD;
            String namespace = kind.namespaced() ? namespace(args[args[0] instanceof Kind ? 1 : 0]) : "";
            boolean isGranted = granted.contains(List.of(cluster, namespace)) || granted.contains(List.of(cluster, ""));
            calls.add(new Call(cluster, namespace, method.getName(), kind, isGranted));
        }

        private static String namespace(Object argument) {
            if (argument instanceof HasMetadata object) {
                return object.getMetadata().getNamespace();
            } else if (argument instanceof PodCommand command) {
                return command.namespace();
            } else if (argument instanceof PodRequest request) {
                return request.namespace();
            } else if (argument instanceof LogSource source) {
                return source.namespace();
            }
            return argument == null ? "" : (String) argument;
        }
    }

    private final class Callbacks implements RunCallbacks {
        final CompletableFuture<StepOutcome> outcome = new CompletableFuture<>();
        private final Optional<EnclosingBatch> batch;
        private final Function<Optional<EnclosingBatch>, CompletableFuture<Verdict>> block;

        Callbacks(
                Optional<EnclosingBatch> batch, Function<Optional<EnclosingBatch>, CompletableFuture<Verdict>> block) {
            this.batch = batch;
            this.block = block;
        }

        @Override
        public void log(String line) {
            log.add(line);
        }

        @Override
        public CompletableFuture<String> readFile(String path) {
            return FILES.containsKey(path)
                    ? CompletableFuture.completedFuture(FILES.get(path))
                    : CompletableFuture.failedFuture(new RefusedException("there is no file '" + path + "'"));
        }

        @Override
        public CompletableFuture<Layers> layers(LayerSpec order) {
            return LocalLayers.make(workspace, order, time, this::log);
        }

        @Override
        public void moves(List<MoveProgress> now) {
            moves.addAll(now);
        }

        @Override
        public Optional<EnclosingBatch> batch() {
            return batch;
        }

        @Override
        public boolean hasBlock() {
            return true;
        }

        @Override
        public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
            return block.apply(EnclosingBatch.of(environment));
        }

        @Override
        public void ended(StepOutcome end) {
            outcome.complete(end);
        }
    }
}
