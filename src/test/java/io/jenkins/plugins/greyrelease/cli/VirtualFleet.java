package io.jenkins.plugins.greyrelease.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.rehearsal.scene.Discovery;
import io.jenkins.plugins.greyrelease.rehearsal.scene.FleetPods;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedRegistries;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedServices;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.Scheduler.Timer;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import io.jenkins.plugins.greyrelease.simulator.SeededIds;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.SimulatedFleet;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs commands against simulated clusters, services and registries in virtual time.
 *
 * <p>The simulation runs on the test's thread and the command on its own thread. Calls from the command are queued for
 * the simulation, and virtual time advances only while the command waits.
 */
final class VirtualFleet {
    /**
     * A kubeconfig for the clusters east and west. Commands validate the file, but never connect to its server because
     * the simulation provides the cluster clients.
     */
    static final String KUBECONFIG = """
            clusters: [{name: unused, cluster: {server: 'https://unused.example'}}]
            users: [{name: unused, user: {token: unused}}]
            contexts:
              - {name: east, context: {cluster: unused, user: unused}}
              - {name: west, context: {cluster: unused, user: unused}}
            """;

    private static final Set<String> WRITES = Set.of("create", "update", "patch", "scale", "delete", "evict", "exec");
    private static final long POLL_NANOS = 500_000;

    private final Thread simulation = Thread.currentThread();
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final VirtualTime time = new VirtualTime();
    private final Scheduler scheduler = new QueuedScheduler();
    private final List<String> writes = new ArrayList<>();
    private final Set<String> namespaces = new HashSet<>(Set.of("default"));
    private final StringWriter stdout = new StringWriter();
    private final SimulatedFleet clusters;
    private final ExternalServices services;
    private final SimulatedRegistries registries;

    /**
     * The result of a command.
     *
     * @param output stdout and stderr combined
     * @param interrupted whether the command was still running at the time limit
     */
    record Result(int code, String output, boolean interrupted) {}

    /** @param images the images to add to every registry, besides those that run in the clusters */
    VirtualFleet(FleetSpec fleet, Manifests manifests, List<String> images) {
        clusters = new StandaloneClusters(fleet, manifests, List.of(), time, 1).fleet();
        manifests
                .objects()
                .forEach(object -> namespaces.add(object.getMetadata().getNamespace()));
        Ids ids = new SeededIds(new SplittableRandom(1));
        services = new SimulatedServices(
                        scheduler, ids, new FleetPods(clusters.clusters()), Set.of(), Optional.of(fleet), note -> {})
                .services();
        registries = new SimulatedRegistries(fleet.registries(), scheduler, ids);
        registries.fill(clusters, Discovery.Found.of(List.of(), images));
    }

    SimulatedCluster cluster(String name) {
        return clusters.cluster(name);
    }

    /** Changes the image of an app in all clusters, and waits until their pods are ready. */
    void setImage(String namespace, String app, String image) {
        Patch patch = Patch.merge("{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"" + app
                + "\",\"image\":\"" + image + "\"}]}}}}");
        clusters.clusters().forEach(cluster -> cluster.port()
                .patch(Kind.DEPLOYMENT, namespace, app, patch, WriteOptions.FOR_REAL));
        time.advance(Duration.ofMinutes(2));
    }

    /** The standard output of the last command, without the line breaks of {@code println}. */
    String stdout() {
        return stdout.toString();
    }

    /** The requests that could have changed a cluster, as {@code method kind}. */
    List<String> writes() {
        return List.copyOf(writes);
    }

    /** Runs the command, and interrupts it as Ctrl-C does if it has not ended after {@code limit} of virtual time. */
    Result grey(Duration limit, String... args) throws InterruptedException, ExecutionException {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        stdout.getBuffer().setLength(0);
        PrintWriter out = new PrintWriter(output) {
            @Override
            public void write(String text, int from, int length) {
                stdout.write(text, from, length);
                super.write(text, from, length);
            }
        };
        FutureTask<Integer> code = new FutureTask<>(() -> Grey.run(this::connect, out, writer, args));
        Thread command = new Thread(code, "grey-under-test");
        command.setDaemon(true);
        Duration end = time.elapsed().plus(limit);
        boolean interrupted = false;
        command.start();
        CompletableFuture<Void> stuck =
                new CompletableFuture<Void>().completeOnTimeout(null, TestTimeout.MINUTES, TimeUnit.MINUTES);
        while (!code.isDone()) {
            if (stuck.isDone()) {
                throw new AssertionError("the command did not finish:\n" + output);
            }
            if (!step(command, interrupted ? end.plus(limit) : end) && !interrupted) {
                interrupted = true;
                command.interrupt();
            }
        }
        return new Result(code.get(), output.toString(), interrupted);
    }

    /** Runs one task or event. Returns false if the command is waiting and no event occurs before {@code end}. */
    private boolean step(Thread command, Duration end) {
        // Read the thread's state before polling the queue. A waiting command has already queued all its calls.
        boolean waits = isWaiting(command);
        Runnable task = inbox.poll();
        if (task != null) {
            task.run();
            return true;
        }
        if (!waits) {
            // There is no notification when a thread starts waiting, so poll again shortly.
            LockSupport.parkNanos(POLL_NANOS);
            return true;
        }
        long before = time.executed();
        return time.runUntil(() -> time.executed() > before, end);
    }

    /**
     * A thread stays in the waiting state briefly after the future that it waits for has completed. Therefore, check
     * the future too.
     */
    private static boolean isWaiting(Thread command) {
        Object blocker = LockSupport.getBlocker(command);
        if (blocker instanceof ForkJoinPool.ManagedBlocker future) {
            return !future.isReleasable();
        }
        return blocker != null && blocker.getClass().getEnclosingClass() == CountDownLatch.class;
    }

    private Connections connect(FleetOptions options, FleetSpec fleet, int threads, Consumer<Throwable> onError) {
        List<FleetMember> members = fleet.clusters().stream()
                .map(spec -> new FleetMember(spec, queued(cluster(spec.name()).port())))
                .toList();
        return new Connections(
                scheduler, new Fleet(members, fleet.builds()), services, registries.registries(), () -> {});
    }

    private Cluster queued(Cluster cluster) {
        return (Cluster) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, args) -> {
                    Supplier<Object> call = () -> invoke(cluster, method, args);
                    if (method.getReturnType() == Watch.class) {
                        CompletableFuture<Object> watch = CompletableFuture.supplyAsync(call, this::inSimulation);
                        return (Watch) () -> inSimulation(() -> watch.thenAccept(open -> ((Watch) open).close()));
                    }
                    if (method.getReturnType() != CompletableFuture.class || Thread.currentThread() == simulation) {
                        return call.get();
                    }
                    CompletableFuture<Object> answer = new CompletableFuture<>();
                    inbox.add(() -> ((CompletableFuture<?>) call.get()).whenComplete((value, failure) -> {
                        if (failure == null) {
                            answer.complete(value);
                        } else {
                            answer.completeExceptionally(failure);
                        }
                    }));
                    return answer;
                });
    }

    private Object invoke(Cluster cluster, Method method, Object[] args) {
        // Simulated clusters accept every namespace, but a real API server rejects objects in a namespace that does not
        // exist.
        if (method.getName().equals("create")
                && args[1] instanceof HasMetadata object
                && isInUnknownNamespace(object)) {
            String answer = "namespaces \"" + object.getMetadata().getNamespace() + "\" not found";
            return CompletableFuture.failedFuture(new KubeException(
                    cluster.name(), "create " + object.getKind(), KubeException.Reason.NOT_FOUND, 404, answer));
        }
        if (method.getName().equals("create") && Kind.NAMESPACE.equals(args[0])) {
            namespaces.add(((HasMetadata) args[1]).getMetadata().getName());
        }
        if (WRITES.contains(method.getName())
                && Stream.of(args)
                        .noneMatch(arg -> WriteOptions.DRY_RUN.equals(arg)
                                || arg == Kind.SELF_SUBJECT_ACCESS_REVIEW
                                || arg == Kind.SELF_SUBJECT_RULES_REVIEW)) {
            writes.add(method.getName() + " " + (args[0] instanceof Kind<?> kind ? kind.kind() : "Pod"));
        }
        try {
            return method.invoke(cluster, args);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("the simulated cluster failed in " + method.getName(), e);
        }
    }

    private boolean isInUnknownNamespace(HasMetadata object) {
        String namespace =
                object.getMetadata() == null ? null : object.getMetadata().getNamespace();
        return namespace != null && !namespaces.contains(namespace);
    }

    private void inSimulation(Runnable task) {
        if (Thread.currentThread() == simulation) {
            task.run();
        } else {
            inbox.add(task);
        }
    }

    /** A thread-safe view of the virtual clock. */
    private final class QueuedScheduler implements Scheduler {
        @Override
        public Instant now() {
            return time.now();
        }

        @Override
        public Duration elapsed() {
            return time.elapsed();
        }

        @Override
        public void execute(Runnable task) {
            after(Duration.ZERO, task);
        }

        @Override
        public Timer after(Duration delay, Runnable task) {
            AtomicBoolean cancelled = new AtomicBoolean();
            inSimulation(() -> time.after(delay, () -> {
                if (!cancelled.get()) {
                    task.run();
                }
            }));
            return () -> cancelled.set(true);
        }
    }
}
