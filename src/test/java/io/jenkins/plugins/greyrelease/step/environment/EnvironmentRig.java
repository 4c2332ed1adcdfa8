package io.jenkins.plugins.greyrelease.step.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.Scheduler.Timer;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.simulator.fault.FaultyCluster;
import io.jenkins.plugins.greyrelease.simulator.fault.PortCall;
import io.jenkins.plugins.greyrelease.step.FakeHost;
import io.jenkins.plugins.greyrelease.step.RunRef;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A simulated test cluster with the base namespace {@code shop}. It checks the invariants at every write. */
public final class EnvironmentRig {

    static final String BASE = "shop";
    static final String CLUSTER = "test";
    static final String USER = SimulatedCluster.OWNER;

    final VirtualTime time = new VirtualTime();
    final SimulatedCluster cluster;
    final ApiServer server;
    final EnvironmentsSpec settings;
    final List<String> violations = new ArrayList<>();
    final List<Build> builds = new ArrayList<>();

    private final SplittableRandom random;
    private final ClusterSpec spec;

    EnvironmentRig(long seed, int maxCount) {
        random = new SplittableRandom(seed);
        settings = settings(maxCount);
        spec = ClusterSpec.simulated(CLUSTER).withTestEnvironments(settings);
        cluster = new SimulatedCluster(spec, time, random);
        server = cluster.server();
        createBase(server);
        server.observe(change -> {
            if (change.who().equals(SimulatedClusterPort.WHO)) {
                check(change);
            }
        });
    }

    static EnvironmentsSpec settings(int maxCount) {
        return new EnvironmentsSpec(
                "env-",
                new TreeMap<>(Map.of("requests.cpu", "4", "requests.memory", "8Gi", "pods", "20")),
                maxCount,
                Duration.ofDays(1),
                "cluster.local");
    }

    HasMetadata namespace(String name, Map<String, String> labels) {
        return server.create(
                USER,
                Kind.NAMESPACE,
                Environments.namespace(new ObjectMetaBuilder()
                        .withName(name)
                        .withLabels(labels)
                        .build()));
    }

    /** Stores the base's Namespace object, which a simulated cluster otherwise does not have. */
    public static void createBase(ApiServer server) {
        server.create(
                USER,
                Kind.NAMESPACE,
                Environments.namespace(new ObjectMetaBuilder().withName(BASE).build()));
    }

    /** Creates the namespace that a build of the branch has left long ago, and returns its name. */
    public static String expired(ApiServer server, String branch) {
        ObjectMeta meta = new ObjectMetaBuilder()
                .withName(new EnvironmentOwner("shop/ci", branch, BASE).namespace("env-"))
                .addToLabels(EnvironmentLabels.ENVIRONMENT, BASE)
                .addToAnnotations(EnvironmentLabels.JOB, "shop/ci")
                .addToAnnotations(EnvironmentLabels.BRANCH, branch)
                .addToAnnotations(EnvironmentLabels.BY, "shop/ci#7")
                .addToAnnotations(EnvironmentLabels.EXPIRES, "2020-01-01T00:00:00Z")
                .build();
        server.create(USER, Kind.NAMESPACE, Environments.namespace(meta));
        return meta.getName();
    }

    EnvironmentRig base(String yaml) {
        cluster.apply(Manifests.parse("base.yaml", yaml, BASE));
        return this;
    }

    List<String> names(Kind<?> kind, String namespace) {
        return server.list(kind, namespace, null).stream()
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    Environments environments(Cluster client) {
        return new Environments(client, settings);
    }

    <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    void until(BooleanSupplier condition) {
        assertThat(time.runUntil(condition, time.elapsed().plusHours(2))).isTrue();
    }

    private void check(StoredChange<?> change) {
        ObjectMeta meta = change.object().getMetadata();
        String namespace = change.kind().namespaced() ? meta.getNamespace() : meta.getName();
        boolean isHistory = namespace.equals(BASE)
                && change.kind().equals(Kind.CONFIG_MAP)
                && meta.getName().startsWith("grey-release-");
        if (!isHistory && builds.stream().noneMatch(each -> each.namespace.equals(namespace))) {
            violations.add("wrote " + Workloads.named(change.object()) + " in " + namespace);
        } else if (change.kind().equals(Kind.NAMESPACE)) {
            checkNamespace(change);
        } else if (change.before() == null && ManifestSet.isWorkload(change.object())) {
            boolean isGuarded = server.list(Kind.RESOURCE_QUOTA, namespace, null).stream()
                            .anyMatch(quota -> quota.getStatus() != null
                                    && !quota.getStatus().getHard().isEmpty())
                    && names(Kind.NETWORK_POLICY, namespace).containsAll(names(Kind.NETWORK_POLICY, BASE));
            long running = server.list(Kind.NAMESPACE, null, null).stream()
                    .filter(each -> each.getMetadata().getDeletionTimestamp() == null
                            && !names(Kind.RESOURCE_QUOTA, each.getMetadata().getName())
                                    .isEmpty())
                    .count();
            if (!isGuarded || running > settings.maxCount()) {
                violations.add("a workload in " + namespace + ", guarded: " + isGuarded + ", environments: " + running);
            }
        } else if (change.object() instanceof Secret && meta.getName().startsWith("private")) {
            violations.add("copied a Secret without the label to " + namespace);
        }
    }

    private void checkNamespace(StoredChange<?> change) {
        HasMetadata after = change.object();
        Optional<Instant> expires =
                Workloads.annotation(after, "grey-release/environment-expires").map(Instant::parse);
        if (expires.isEmpty()
                || Workloads.label(after, "pod-security.kubernetes.io/enforce").isEmpty()) {
            violations.add(Workloads.named(after) + " has no expiry or no Pod Security level");
        } else if (after.getMetadata().getDeletionTimestamp() != null) {
            builds.stream()
                    .filter(each -> each.namespace.equals(after.getMetadata().getName()))
                    .max(Comparator.comparing(each -> each.number))
                    .filter(newest -> newest.isInBlock() && !newest.mayHaveExpired)
                    .ifPresent(newest -> violations.add("deleted " + newest.namespace + " under its newest build"));
        }
    }

    /** Creates a build of job {@code shop/ci}. */
    Build build(Object... arguments) {
        return new Build("shop/ci", arguments);
    }

    /** One call of the step. Its stored state survives a restart of the process. */
    final class Build {
        final Map<String, Object> given = new TreeMap<>(Map.of("cluster", CLUSTER, "base", BASE));
        final int number = builds.size() + 1;
        final String job;
        final String namespace;
        final FaultyCluster port = new FaultyCluster(cluster.port(), time, random);
        final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        String manifests = "";
        Duration clockError = Duration.ZERO;
        boolean hasBlock = true;
        boolean mayHaveExpired;
        Runnable onBlock = () -> {};
        Map<String, String> variables;
        CompletableFuture<Verdict> block;
        ControllerProcess process;
        FakeHost host;
        TaskRunner runner;
        CompletableFuture<StepOutcome> outcome;

        /** @param arguments alternating names and values */
        Build(String job, Object... arguments) {
            this.job = job;
            for (int i = 0; i < arguments.length; i += 2) {
                given.put((String) arguments[i], arguments[i + 1]);
            }
            namespace = new EnvironmentOwner(job, (String) given.getOrDefault("branch", ""), BASE).namespace("env-");
            builds.add(this);
        }

        Build with(String yaml) {
            manifests = yaml;
            given.put("manifests", "k8s");
            return this;
        }

        Build start() {
            process = new ControllerProcess();
            Map<String, String> notes = host == null ? Map.of() : host.notes;
            host = new Host(this, new Fleet(List.of(new FleetMember(spec, process.cluster(port)))));
            host.notes.putAll(notes);
            runner = new TaskRunner(TestEnvironmentArgs.from(given), host, TaskRunner.Rules.NONE);
            outcome = runner.start();
            return this;
        }

        /** Starts the step and waits until its block runs. */
        Build ready() {
            start();
            until(() -> variables != null || outcome.isDone());
            assertThat(outcome).as("%s", host.log).isNotDone();
            return this;
        }

        StepOutcome pass() {
            verdict.complete(new Verdict.Passed());
            return await(outcome);
        }

        /** Runs a step that must be rejected, and returns the message. */
        String rejection() {
            StepOutcome end = await(start().outcome);
            assertThat(end.status()).as(end.message()).isEqualTo(Status.REFUSED);
            assertThat(process.calls()).noneMatch(PortCall::write);
            return end.message();
        }

        boolean isInBlock() {
            return block != null && !block.isDone() && process.alive();
        }
    }

    private record WrongClock(Scheduler inner, Duration error) implements Scheduler {
        @Override
        public Instant now() {
            return inner.now().plus(error);
        }

        @Override
        public Duration elapsed() {
            return inner.elapsed();
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            return inner.after(delay, task);
        }

        @Override
        public void execute(Runnable task) {
            inner.execute(task);
        }
    }

    private final class Host extends FakeHost {
        private final Build build;

        Host(Build build, Fleet fleet) {
            super(fleet, new WrongClock(build.process.scheduler(time), build.clockError));
            this.build = build;
        }

        @Override
        public RunRef run() {
            return new RunRef(build.job + "#" + build.number, "");
        }

        @Override
        public Ids ids() {
            return new SeededIds(random);
        }

        @Override
        public CompletableFuture<ManifestSet> readManifests(ManifestSource source) {
            return Futures.attempt(
                    () -> CompletableFuture.completedFuture(source.parse(Map.of("k8s/app.yaml", build.manifests))));
        }

        @Override
        public boolean hasBlock() {
            return build.hasBlock;
        }

        @Override
        public CompletableFuture<Verdict> block(Map<String, String> environment, String label) {
            if (build.variables == null) {
                build.variables = environment;
                build.onBlock.run();
            }
            assertThat(environment).isEqualTo(build.variables);
            build.block = build.verdict.thenApplyAsync(verdict -> verdict, scheduler());
            return build.block;
        }
    }
}
