package io.jenkins.plugins.greyrelease.release.held;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.LocalPrograms;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.kube.contract.RealClusters;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.BatchReport;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.runtime.LocalMachine;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Releases the chart {@link #CHART} with real tools. The tools run as the cluster administrator, and the release has
 * only the roles in {@code examples/rbac}.
 */
final class RealShop implements AutoCloseable {
    static final String TOOLS = "grey.tools";
    static final String CHART = "src/test/resources/charts/shop";
    static final Duration TIMEOUT = Duration.ofMinutes(TestTimeout.MINUTES);

    /** JUnit starts another thread whenever a test waits for a future, so all tests would otherwise run at once. */
    private static final Semaphore SLOTS = new Semaphore(5);

    final RealClusters real;
    final List<RealNamespace> clusters = new ArrayList<>();

    /** The events and the output of the latest release. */
    final List<String> log = new CopyOnWriteArrayList<>();

    volatile Predicate<BatchReport> check = batch -> true;

    /** The major version of the Helm on the PATH; 0 for none. */
    volatile int helmVersion = 3;

    String namespace;

    RealShop() {
        SLOTS.acquireUninterruptibly();
        real = new RealClusters();
    }

    /** Creates the namespace in this many clusters, and returns the first. */
    RealNamespace open(int count) {
        List<String> names = real.names().subList(0, count);
        namespace = real.namespace("held", names);
        names.forEach(name -> clusters.add(new RealNamespace(real, name, namespace)));
        return clusters.get(0);
    }

    private CompletableFuture<Programs.Exit> execute(Programs.Call call) {
        String tools = System.getProperty(TOOLS);
        String path = helmVersion == 0
                ? tools
                : "%1$s/helm%2$d/bin:%1$s/kubectl/bin:%3$s".formatted(tools, helmVersion, System.getenv("PATH"));
        return new LocalPrograms(
                        Path.of(""),
                        Map.of(
                                "PATH",
                                path,
                                "KUBECONFIG",
                                System.getProperty(RealClusters.KUBECONFIG),
                                "KUBECACHEDIR",
                                "target/kube-cache",
                                // Less garbage collection saves CPU time in these short-lived Go programs.
                                "GOGC",
                                "800"),
                        this::log)
                .run(call);
    }

    Deployer deployer() {
        return new ProgramDeployer(this::execute);
    }

    private void log(String line) {
        log.add(line);
        System.out.println(namespace + " " + line);
    }

    /** Runs a user's shell command, which must succeed, and returns its output. */
    String shell(String command) {
        Programs.Exit exit = RealClusters.answer(execute(
                new Programs.Call(List.of("sh", "-c", command), false, Map.of(), Map.of(), TIMEOUT, () -> true)));
        assertThat(exit.code()).as("%s: %s", command, exit.errors()).hasValue(0);
        return exit.output();
    }

    String helm(RealNamespace target, String arguments) {
        return shell("helm " + arguments + " --kube-context " + target.cluster + " --namespace " + namespace);
    }

    /** Kills the Helm process that this test has started. */
    void killHelm() {
        assertThat(helmProcesses().map(ProcessHandle::destroyForcibly)).contains(true);
    }

    private Stream<ProcessHandle> helmProcesses() {
        return ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().commandLine().orElse("").contains("--namespace=" + namespace));
    }

    Release start(Specs specs) {
        log.clear();
        return start(specs, real.client("-grey").fleet(), real.scheduler());
    }

    Release start(Specs specs, Fleet fleet, Scheduler scheduler) {
        ReleaseHooks hooks = new ReleaseHooks() {
            @Override
            public CompletableFuture<Verdict> check(BatchReport batch) {
                return CompletableFuture.supplyAsync(
                        () -> check.test(batch) ? new Verdict.Passed() : new Verdict.Rejected("errors"),
                        LocalMachine::startThread);
            }

            @Override
            public void event(ReleaseEvent event) {
                log(event.kind() + " " + event.text());
            }

            @Override
            public Deployer deployer() {
                return RealShop.this.deployer();
            }
        };
        ReleaseSpec spec = specs.namespace(namespace)
                .clusters(clusters.stream().map(each -> each.cluster).toList())
                .batches(Rig.pods(1), Rig.rest())
                .build();
        return new ReleaseEngine(() -> fleet, scheduler, new RandomIds(), "real-shop")
                .start(spec, hooks, Releases.IfBusy.REFUSE);
    }

    ReleaseResult run(Specs specs, ReleaseResult.Outcome expected) {
        return await(start(specs), expected);
    }

    ReleaseResult await(Release release, ReleaseResult.Outcome expected) {
        ReleaseResult result = RealClusters.answer(release.result());
        release.objectChanges().forEach(this::log);
        log(result.toString());
        assertThat(result.outcome()).as("%s: %s", namespace, result.reason()).isEqualTo(expected);
        return result;
    }

    void awaitLog(String text) {
        real.until(text + " in " + namespace, () -> log.stream().anyMatch(line -> line.contains(text)), TIMEOUT);
    }

    @Override
    public void close() {
        SLOTS.release();
        helmProcesses().forEach(ProcessHandle::destroyForcibly);
        clusters.forEach(RealNamespace::close);
        real.close();
    }
}
