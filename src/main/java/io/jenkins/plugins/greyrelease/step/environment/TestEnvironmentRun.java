package io.jenkins.plugins.greyrelease.step.environment;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Runs {@code testEnvironment}: plans the environment, writes it, runs the block, and then deletes or keeps it. After a
 * restart, the step skips the parts whose results it has stored.
 */
final class TestEnvironmentRun extends AbstractTask {

    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(1);
    private static final int ID_LENGTH = 12;

    /** The keys of the stored values. */
    private static final String HOLDER = "holder";

    private static final String RESULT = "result";
    private static final String VERDICT = "verdict";

    private final TestEnvironmentArgs args;
    private final Environments environments;
    private final Cluster cluster;
    private final String namespace;
    private final String holder;
    private final EnvironmentHold hold;
    private final Polling polling;
    private final Retry retry;

    /** Fails when the step is stopped or loses the environment. */
    private final CompletableFuture<Verdict> interruption = new CompletableFuture<>();

    private final Map<String, Object> result = new LinkedHashMap<>();
    private volatile boolean mayHold;
    private volatile boolean isEnding;
    private volatile Scheduler.Timer renewal = () -> {};

    TestEnvironmentRun(StepEnvironment host, TestEnvironmentArgs args, Environments environments) {
        super(host);
        this.args = args;
        this.environments = environments;
        this.cluster = environments.cluster();
        EnvironmentOwner owner = EnvironmentOwner.of(host.run(), args.branch(), args.base());
        this.namespace = owner.namespace(environments.settings().prefix());
        this.mayHold = host.kept(HOLDER).isPresent();
        this.holder = host.kept(HOLDER).orElseGet(() -> host.ids().next(ID_LENGTH));
        String number = host.run().id().replaceFirst("(?s).*#", "");
        long build = number.matches("\\d{1,18}") ? Long.parseLong(number) : 0;
        this.hold = new EnvironmentHold(environments, owner, new EnvironmentHold.Holder(holder, build, host.byUser()));
        this.polling = new Polling(host.scheduler(), args.timeout(), () -> stoppedBy != null, this::log);
        this.retry = new Retry(host.scheduler(), 5, Duration.ofSeconds(2), Polling::isTransient);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        return Futures.attempt(this::use).exceptionally(this::failed).thenCompose(this::release);
    }

    @Override
    public void stop(String by) {
        super.stop(by);
        interruption.completeExceptionally(new EnvironmentException(Status.ABORTED, "stopped by " + by));
    }

    private CompletableFuture<StepOutcome> use() {
        if (host.kept(RESULT).isPresent()) {
            result.putAll(EnvironmentResult.load(host.kept(RESULT).get()));
            Optional<String[]> verdict = host.kept(VERDICT).map(text -> text.split(" ", 2));
            if (verdict.isPresent()) {
                return CompletableFuture.completedFuture(outcome(Status.valueOf(verdict.get()[0]), verdict.get()[1]));
            }
            renewAfter(Duration.ZERO);
            return runBlock();
        }
        status = "reading namespace " + args.base();
        return retry.call(() -> BaseNamespace.read(cluster, args.base()))
                .thenComposeAsync(
                        base -> branchObjects().thenComposeAsync(objects -> create(base, objects), host.scheduler()),
                        host.scheduler());
    }

    private CompletableFuture<List<HasMetadata>> branchObjects() {
        List<String> paths = args.changes().manifests();
        CompletableFuture<List<HasMetadata>> none = CompletableFuture.completedFuture(List.of());
        CompletableFuture<List<HasMetadata>> manifests = paths.isEmpty()
                ? none
                : host.readManifests(
                                new ManifestSource(ManifestSource.Format.FILES, paths, args.base()).in(cluster.name()))
                        .thenApply(ManifestSet::objects);
        CompletableFuture<List<HasMetadata>> rendered = args.changes()
                .chart()
                .map(chart -> retry.call(cluster::version)
                        .thenComposeAsync(
                                version -> host.renderChart(
                                        chart.in(cluster.name(), Optional.empty()), namespace, version),
                                host.scheduler()))
                .orElse(none);
        return manifests.thenCombine(rendered, (first, second) -> Stream.concat(first.stream(), second.stream())
                .toList());
    }

    private CompletableFuture<StepOutcome> create(BaseNamespace base, List<HasMetadata> objects) {
        EnvironmentPlan plan =
                new EnvironmentPlanner(args, base, objects, environments.settings(), namespace).plan(holder);
        EnvironmentResult.describe(plan, args.base()).forEach(this::log);
        result.putAll(EnvironmentResult.of(plan, cluster.name(), environments.settings()));
        status = "preparing environment " + namespace;
        mayHold = true;
        EnvironmentSync sync =
                new EnvironmentSync(cluster, plan, hold, polling, host.ids().next(ID_LENGTH));
        return host.keep(HOLDER, holder)
                .thenCompose(kept -> polling.until(() -> hold.acquire(plan.labels())))
                .thenRun(() -> renewAfter(RENEWAL_INTERVAL))
                .thenCompose(acquired -> polling.until(hold::awaitPlace))
                .thenCompose(admitted -> sync.run())
                .thenCompose(ready -> EnvironmentHistory.record(host, cluster, base, plan))
                .thenComposeAsync(
                        recorded -> host.keep(RESULT, Json.valueToTree(result).toString()), host.scheduler())
                .thenComposeAsync(
                        kept -> {
                            log("environment " + namespace + " is ready");
                            return runBlock();
                        },
                        host.scheduler());
    }

    private CompletableFuture<StepOutcome> runBlock() {
        if (!host.hasBlock()) {
            return CompletableFuture.completedFuture(outcome(Status.SUCCESS, ""));
        }
        polling.requireRunning();
        status = "running the block in environment " + namespace;
        CompletableFuture<Verdict> block = host.block(EnvironmentResult.variables(result), "environment " + namespace);
        CompletableFuture<Verdict> ended = new CompletableFuture<>();
        Futures.pass(block, ended);
        Futures.pass(interruption, ended);
        return ended.whenComplete((verdict, failure) -> block.cancel(false))
                // The result of the tests is meaningless if another build has changed the environment under them.
                .thenCompose(verdict -> retry.call(hold::verify).thenApply(held -> outcome(verdict)))
                .thenComposeAsync(
                        end -> host.keep(VERDICT, end.status() + " " + end.message())
                                .thenApply(kept -> end),
                        host.scheduler());
    }

    private void renewAfter(Duration delay) {
        renewal = host.scheduler().after(delay, () -> {
            if (!isEnding) {
                hold.renew().whenComplete((renewed, failure) -> onRenewal(failure));
            }
        });
    }

    private void onRenewal(@CheckForNull Throwable failure) {
        if (isEnding) {
            return;
        }
        if (failure != null && Causes.of(failure) instanceof EnvironmentException lost) {
            interruption.completeExceptionally(lost);
            return;
        }
        if (failure != null) {
            log("cannot postpone the expiry of environment " + namespace + ": " + Causes.describe(failure)
                    + ". Retrying in " + Durations.shown(RENEWAL_INTERVAL));
        }
        renewAfter(RENEWAL_INTERVAL);
    }

    private StepOutcome outcome(Verdict verdict) {
        if (verdict instanceof Verdict.Rejected rejected) {
            return outcome(Status.FAILURE, subject() + "the block failed: " + rejected.reason());
        }
        return verdict instanceof Verdict.Aborted aborted
                ? outcome(Status.ABORTED, subject() + aborted.reason())
                : outcome(Status.SUCCESS, "");
    }

    private StepOutcome outcome(Status end, String message) {
        return new StepOutcome(end, message, result);
    }

    private StepOutcome failed(Throwable failure) {
        Throwable cause = Causes.of(failure);
        if (cause instanceof EnvironmentException own) {
            return outcome(own.status(), subject() + own.getMessage());
        }
        if (cause instanceof DeployException) {
            return outcome(Status.REFUSED, "cannot render the chart: " + cause.getMessage() + ". Nothing was changed");
        }
        boolean lacksRole =
                cause instanceof KubeException kube && kube.answer().contains("cannot ") && kube.status() == 403;
        return outcome(
                Status.of(cause),
                Causes.describe(cause)
                        + (lacksRole
                                ? ". Grant the permissions in examples/rbac/" + Role.TEST_ENVIRONMENTS.file()
                                : ""));
    }

    private String subject() {
        return "environment " + namespace + " in " + cluster.name() + ": ";
    }

    private CompletableFuture<StepOutcome> release(StepOutcome end) {
        isEnding = true;
        renewal.cancel();
        if (!mayHold) {
            return CompletableFuture.completedFuture(end);
        }
        status = "releasing environment " + namespace;
        return retry.call(() -> hold.release(args.keep())).handle((left, failure) -> {
            if (failure != null) {
                String message = subject() + "cannot " + (args.keep().isZero() ? "delete" : "keep") + " it: "
                        + Causes.describe(failure) + ". It expires within " + Durations.shown(EnvironmentHold.LIFETIME);
                if (end.status() == Status.SUCCESS) {
                    return new StepOutcome(Status.UNSTABLE, message, result, Status.of(failure) == Status.OPEN);
                }
                log(message);
            } else if (left.isPresent()) {
                left.filter(each -> each.holder().isEmpty())
                        .flatMap(Environment::expires)
                        .ifPresent(time -> {
                            result.put("expires", time.toString());
                            log("environment " + namespace + " is kept until " + time);
                        });
            } else if (end.status() != Status.REFUSED) {
                log("environment " + namespace + " is removed");
            }
            return end;
        });
    }

    private void log(String line) {
        host.log("[" + cluster.name() + "] " + line);
    }
}
