package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs {@code podExec}. The command runs in a limited number of pods at a time. It never runs twice in the same pod,
 * even after a restart of Jenkins.
 *
 * <p>See {@link StepEnvironment} for threading. Responses from clusters arrive on other threads.
 */
final class PodExecRun extends AbstractTask {
    private static final String STARTED = "begun";

    /** The limit for {@code maxOutput} multiplied by the number of commands that run at the same time, in bytes. */
    private static final int MAX_BUFFERED = 100_000_000;

    private final PodExecArgs args;
    private final List<FleetMember> members;
    private final Queue<Target> waiting = new ConcurrentLinkedQueue<>();
    private final Queue<PodExecResult> results = new ConcurrentLinkedQueue<>();
    /** The clusters whose pods could not be listed. */
    private final Map<String, KubeException> missing = new ConcurrentSkipListMap<>();
    /** The number of commands that failed because their cluster became unreachable. */
    private final AtomicInteger disconnected = new AtomicInteger();

    /** The pods in which the command is currently running, as {@code cluster/pod}. Guarded by {@code this}. */
    private final Set<String> running = new TreeSet<>();

    /** Guarded by {@code this}. */
    private final KeptOutput output = new KeptOutput(KeptOutput.MAX_TOTAL);

    private volatile int total;

    /** Whether the step has ended. After that, the command is not started in further pods. Guarded by {@code this}. */
    private boolean isOver;

    private record Target(Cluster cluster, Pod pod) {
        String name() {
            return cluster.name() + "/" + pod.getMetadata().getName();
        }
    }

    PodExecRun(StepEnvironment host, PodExecArgs args, List<FleetMember> members) {
        super(host);
        this.args = args;
        this.members = List.copyOf(members);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        if (host.kept(STARTED).isPresent()) {
            return CompletableFuture.completedFuture(new StepOutcome(
                    Status.FAILURE,
                    "this step was interrupted by a restart while the command was running. The command is not"
                            + " repeated automatically. Check the state of the pods, then run the step again",
                    Map.of()));
        }
        Futures.all(members.stream().map(this::targets).toList())
                .thenCompose(
                        found -> isOver() || host.isDryRun() ? CompletableFuture.completedFuture(null) : runInAll())
                .thenRun(() -> end(host.isDryRun() ? this::previewed : this::completed))
                .exceptionally(failure -> {
                    outcome.completeExceptionally(failure);
                    return null;
                });
        return outcome;
    }

    private CompletableFuture<List<Void>> runInAll() {
        return host.keep(STARTED, "true")
                .thenCompose(kept -> record())
                .thenCompose(recorded -> Futures.all(IntStream.range(0, parallel())
                        .mapToObj(worker -> work())
                        .toList()));
    }

    private int parallel() {
        int affordable = MAX_BUFFERED / args.limits().output();
        if (affordable < Math.min(args.limits().parallel(), total)) {
            host.log("running the command in " + affordable
                    + " pods at a time to limit memory use. To run it in more pods at a time, lower 'maxOutput'");
        }
        return Math.min(args.limits().parallel(), affordable);
    }

    /**
     * Stops the step without waiting for running commands. Kubernetes has no way to stop a command, and a command may
     * take up to an hour.
     */
    @Override
    public void stop(String by) {
        end(result -> new StepOutcome(Status.ABORTED, stopped(by), result));
    }

    private synchronized String stopped(String by) {
        if (running.isEmpty() && results.isEmpty()) {
            return "stopped by " + by + " before the command was started in any pod";
        }
        String message = "stopped by " + by + ". The command was not started in " + waiting.size() + " of "
                + CountText.of(total, "pod");
        return running.isEmpty()
                ? message
                : message + ". The command might still be running in " + String.join(", ", running)
                        + ", because Kubernetes cannot stop a command. If necessary, kill the process or delete the pod";
    }

    private synchronized boolean isOver() {
        return isOver;
    }

    private synchronized Target next() {
        Target next = isOver ? null : waiting.poll();
        if (next != null) {
            running.add(next.name());
        }
        return next;
    }

    private synchronized PodCommand.Result keep(PodCommand.Result result) {
        return output.keep(result);
    }

    private synchronized void onResult(Target target, PodExecResult result) {
        if (!isOver) {
            running.remove(target.name());
            results.add(result);
        }
    }

    @Override
    public String status() {
        return "running the command: " + results.size() + " of " + CountText.of(total, "pod") + " done";
    }

    private CompletableFuture<Void> targets(FleetMember member) {
        return member.cluster()
                .get(Kind.DEPLOYMENT, args.namespace(), args.deployment())
                .thenCompose(app -> ExecPods.of(member.cluster(), app))
                .handle((pods, failure) -> {
                    if (failure != null) {
                        missing.put(member.name(), KubeException.of(member.name(), "list the pods", failure));
                        return null;
                    }
                    pods.stream()
                            .filter(args::selects)
                            .sorted(Comparator.comparing(
                                    pod -> pod.getMetadata().getName()))
                            .forEach(pod -> waiting.add(new Target(member.cluster(), pod)));
                    return null;
                });
    }

    /**
     * Records who is about to run a command. The entry is added to the app's history in each cluster. The command's
     * arguments are omitted, because they may be secret.
     */
    private CompletableFuture<Void> record() {
        total = waiting.size();
        Map<Cluster, Long> counts = waiting.stream()
                .collect(Collectors.groupingBy(Target::cluster, LinkedHashMap::new, Collectors.counting()));
        return Futures.all(counts.entrySet().stream()
                        .map(each -> {
                            Message text = Message.of(
                                    "deed.command",
                                    "command run in {0} {1}",
                                    each.getValue(),
                                    each.getValue() == 1 ? "pod" : "pods");
                            AppActionLog.Entry entry =
                                    new AppActionLog.Entry(host.scheduler().now(), host.by(), text);
                            return AppActionLog.add(each.getKey(), args.namespace(), args.deployment(), entry);
                        })
                        .toList())
                .thenApply(all -> null);
    }

    /** Runs the command in one pod at a time until the queue is empty. */
    private CompletableFuture<Void> work() {
        Target next = next();
        if (next == null) {
            return CompletableFuture.completedFuture(null);
        }
        String name = next.pod().getMetadata().getName();
        PodCommand command = new PodCommand(
                args.namespace(),
                name,
                args.container(next.pod()),
                args.command(),
                args.limits().output(),
                args.limits().time());
        return next.cluster()
                .exec(command)
                .whenComplete((result, failure) -> {
                    // Do not count a timeout as a lost connection. A timeout usually means that the command itself took
                    // too long.
                    if (Causes.of(failure) instanceof KubeException kube
                            && kube.reason() == KubeException.Reason.UNREACHABLE) {
                        disconnected.incrementAndGet();
                    }
                })
                .handle((result, failure) -> new PodExecResult(
                        next.cluster().name(),
                        name,
                        command.container(),
                        Optional.ofNullable(result).map(this::keep),
                        failure == null ? "" : describeFailure(failure)))
                .thenAccept(podResult -> onResult(next, podResult))
                .thenCompose(answered -> work());
    }

    /** Describes a failure without the pod's name, so that equal failures are grouped. */
    private static String describeFailure(Throwable failure) {
        return Causes.of(failure) instanceof KubeException kube ? kube.answer() : Causes.describe(failure);
    }

    /**
     * Logs the results collected so far and uses them to compute the task's outcome. Only the first call has an effect.
     */
    private void end(Function<Map<String, Object>, StepOutcome> verdict) {
        synchronized (this) {
            if (isOver) {
                return;
            }
            isOver = true;
        }
        Futures.pass(CompletableFuture.supplyAsync(() -> verdict.apply(report()), host.scheduler()), outcome);
    }

    private Map<String, Object> report() {
        List<List<PodExecResult>> groups = PodExecResult.grouped(results.stream()
                .sorted(Comparator.comparing(PodExecResult::cluster).thenComparing(PodExecResult::pod))
                .toList());
        groups.forEach(group -> host.log(PodExecResult.describe(group)));
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("pods", total);
        result.put("failed", failed());
        result.put("answers", groups.stream().map(PodExecResult::map).toList());
        result.put("missing", List.copyOf(missing.keySet()));
        return result;
    }

    private int failed() {
        return (int) results.stream().filter(PodExecResult::failed).count();
    }

    /** Lists the pods in which the command would run. */
    private StepOutcome previewed(Map<String, Object> result) {
        List<Target> targets =
                waiting.stream().sorted(Comparator.comparing(Target::name)).toList();
        targets.forEach(each ->
                host.log("would run the command in " + each.name() + ", container " + args.container(each.pod())));
        result.put("pods", targets.size());
        result.put("targets", targets.stream().map(Target::name).toList());
        List<String> problems =
                missing.values().stream().map(KubeException::getMessage).toList();
        if (targets.isEmpty()) {
            return withoutPods(problems, result);
        }
        return new StepOutcome(
                problems.isEmpty() ? Status.SUCCESS : Status.of(missing.values(), Status.FAILURE),
                String.join("\n", problems),
                result);
    }

    private StepOutcome completed(Map<String, Object> result) {
        int failed = failed();
        List<String> problems = new ArrayList<>();
        if (failed > 0 && !args.ignoresFailures()) {
            problems.add("the command failed in " + failed + " of " + CountText.of(results.size(), "pod"));
        }
        missing.forEach(
                (cluster, error) -> problems.add("the command did not run in " + cluster + ": " + error.words()));
        if (results.isEmpty()) {
            return withoutPods(problems, result);
        }
        if (problems.isEmpty()) {
            return new StepOutcome(Status.SUCCESS, "", result);
        }
        String message = String.join("\n", problems);
        boolean unreachable = disconnected.get() > 0 || Status.of(missing.values(), Status.FAILURE) == Status.OPEN;
        if (args.ignoresFailures()) {
            return new StepOutcome(Status.UNSTABLE, message, result, unreachable);
        }
        return new StepOutcome(
                unreachable && failed == disconnected.get() ? Status.OPEN : Status.FAILURE, message, result);
    }

    private StepOutcome withoutPods(List<String> problems, Map<String, Object> result) {
        if (missing.values().stream().allMatch(error -> error.reason() == KubeException.Reason.NOT_FOUND)) {
            String message = Stream.concat(
                            Stream.of("no matching pods of " + args.deployment() + " were found"), problems.stream())
                    .collect(Collectors.joining("\n"));
            return new StepOutcome(Status.REFUSED, message, result);
        }
        Status status = Status.of(missing.values(), Status.FAILURE);
        return new StepOutcome(
                args.ignoresFailures() ? Status.UNSTABLE : status,
                String.join("\n", problems),
                result,
                status == Status.OPEN);
    }
}
