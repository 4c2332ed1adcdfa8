package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.disruption.IsolatedPod;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.pod.PodFinder.Role;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs {@code isolatePod}: chooses a pod, isolates it and reports the result. A single update of the pod sets the
 * deadline at which it is terminated, and removes the labels that selectors match. The ReplicaSet then orphans the pod
 * and creates a replacement.
 *
 * <p>See {@link StepEnvironment} for threading.
 */
final class IsolatePodRun extends AbstractTask {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** The maximum number of polls while the step waits for the replacement pod. */
    private static final int MAX_POLLS = 30;
    /**
     * The key under which the name of the chosen pod is stored. The stored name prevents the step from isolating a
     * second pod after a restart.
     */
    private static final String CHOSEN = "isolated";
    /**
     * The key under which the chosen pod's cluster is stored. The key is absent if the step was started by an earlier
     * plugin version.
     */
    private static final String CHOSEN_CLUSTER = "isolatedIn";

    private final IsolatePodArgs args;
    private final List<FleetMember> members;

    IsolatePodRun(StepEnvironment host, IsolatePodArgs args, List<FleetMember> members) {
        super(host);
        this.args = args;
        this.members = List.copyOf(members);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        return isolate().exceptionally(failure -> {
            Throwable cause = Causes.of(failure);
            if (cause instanceof RefusedException || cause instanceof KubeException) {
                return new StepOutcome(Status.of(cause), cause.getMessage(), Map.of());
            }
            throw new IllegalStateException(cause);
        });
    }

    private CompletableFuture<StepOutcome> isolate() {
        status = "reading the pods of " + args.deployment();
        Optional<String> chosen = host.kept(CHOSEN).flatMap(pod -> host.kept(CHOSEN_CLUSTER));
        return Futures.all(members.stream()
                        .filter(each -> chosen.map(each.name()::equals).orElse(true))
                        .map(this::read)
                        .toList())
                .thenCompose(this::decide);
    }

    /** The pods read from one cluster, or the failure to read them. */
    private record ClusterResult(Optional<PodContext> seen, Optional<KubeException> failure) {}

    private CompletableFuture<ClusterResult> read(FleetMember member) {
        return PodContext.read(member.cluster(), args.namespace(), args.deployment())
                .thenApply(seen -> new ClusterResult(Optional.of(seen), Optional.empty()))
                .exceptionally(failure -> new ClusterResult(
                        Optional.empty(),
                        Optional.of(
                                KubeException.of(member.name(), "read the pods of " + args.deployment(), failure))));
    }

    private CompletableFuture<StepOutcome> decide(List<ClusterResult> readings) {
        if (stoppedBy != null) {
            return CompletableFuture.completedFuture(aborted());
        }
        List<KubeException> failures =
                readings.stream().flatMap(each -> each.failure().stream()).toList();
        List<PodContext> seen =
                readings.stream().flatMap(each -> each.seen().stream()).toList();
        Optional<String> name = host.kept(CHOSEN).or(args::pod);
        for (PodContext podContext : seen) {
            Optional<IsolatedPod> done = name.flatMap(podContext::isolated);
            if (done.isPresent()
                    && seen.stream().noneMatch(other -> runs(other, done.get().name()))) {
                return alreadyIsolated(podContext, done.get());
            }
        }
        PodChoice choice;
        try {
            choice = PodChoice.of(
                    seen,
                    pod -> Selector.matches(
                            args.podSelector(), pod.getMetadata().getLabels()),
                    name);
        } catch (RefusedException e) {
            // No pod could be chosen. If a cluster could not be read, report that failure as the cause, because the pod
            // may be in that cluster.
            throw failures.isEmpty() ? e : failures.get(0);
        }
        failures.forEach(each -> host.log("skipping a cluster that could not be read: " + each.getMessage()));
        // An unreachable cluster does not matter if the pod was specified by name. If the step chooses the pod with the
        // most restarts, the result is only partial, because a pod in the unreachable cluster may have restarted more
        // often.
        return args.pod().isPresent() || Status.of(failures, Status.SUCCESS) != Status.OPEN
                ? isolate(choice)
                : isolate(choice).thenApply(end -> end.status() == Status.SUCCESS ? partial(end, choice) : end);
    }

    private StepOutcome partial(StepOutcome end, PodChoice choice) {
        return StepOutcome.partial(
                "pod " + choice.name()
                        + (host.isDryRun()
                                ? " would be isolated, but a pod in an unreachable cluster might have restarted more often"
                                : " was isolated, but a pod in an unreachable cluster might have restarted more often. If you run the step again, it will isolate an additional pod"),
                end.returned());
    }

    private static boolean runs(PodContext podContext, String pod) {
        return podContext.pods().stream()
                .anyMatch(each -> each.getMetadata().getName().equals(pod));
    }

    private StepOutcome aborted() {
        return new StepOutcome(Status.ABORTED, "stopped by " + stoppedBy + " before anything was changed", Map.of());
    }

    private CompletableFuture<StepOutcome> alreadyIsolated(PodContext podContext, IsolatedPod pod) {
        host.log("[" + pod.cluster() + "] pod " + pod.name() + " is already isolated" + until(pod));
        return record(podContext.cluster(), pod)
                .thenApply(recorded ->
                        new StepOutcome(Status.SUCCESS, "", result(pod, "", ended(removal(podContext, pod)))));
    }

    private CompletableFuture<StepOutcome> isolate(PodChoice choice) {
        PodContext podContext = choice.podContext();
        status =
                "isolating pod " + choice.name() + " in " + podContext.cluster().name();
        return host.keep(CHOSEN_CLUSTER, podContext.cluster().name())
                .thenCompose(kept -> host.keep(CHOSEN, choice.name()))
                .thenCompose(kept -> new PodIsolation(host, args, choice, () -> stoppedBy != null).run(podContext))
                .thenCompose(isolated -> isolated.map(pod -> finish(choice, pod))
                        .orElseGet(() -> CompletableFuture.completedFuture(aborted())));
    }

    private CompletableFuture<StepOutcome> finish(PodChoice choice, IsolatedPod isolated) {
        PodContext podContext = choice.podContext();
        LabelRemoval labels = removal(podContext, isolated);
        logIsolation(isolated, labels);
        if (host.isDryRun()) {
            return CompletableFuture.completedFuture(
                    new StepOutcome(Status.SUCCESS, "", result(isolated, "", ended(labels))));
        }
        return record(podContext.cluster(), isolated)
                .thenCompose(recorded -> awaitReplacement(podContext, choice.pod(), MAX_POLLS))
                .thenApply(next -> new StepOutcome(Status.SUCCESS, "", result(isolated, next, ended(labels))));
    }

    private static LabelRemoval removal(PodContext podContext, IsolatedPod pod) {
        Map<String, String> before = new TreeMap<>(pod.pod().getMetadata().getLabels());
        before.putAll(pod.removedLabels());
        return LabelRemoval.of(before, podContext.finders());
    }

    private void logIsolation(IsolatedPod isolated, LabelRemoval labels) {
        String cluster = "[" + isolated.cluster() + "] ";
        int restarts = PodState.restarts(isolated.pod());
        host.log(cluster + "pod " + isolated.name() + " (" + CountText.of(restarts, "restart") + ", node: "
                + Objects.toString(isolated.pod().getSpec().getNodeName(), "none")
                + (host.isDryRun() ? ") would be isolated" : ") is isolated") + until(isolated)
                + (host.isDryRun() ? ". Labels to remove: " : ". Removed labels: ")
                + String.join(", ", new TreeSet<>(isolated.removedLabels().keySet())));
        labels.ended()
                .forEach(policy -> host.log(cluster + policy.named()
                        + (policy.role() == Role.LIMITS
                                ? " no longer restricts the traffic of the isolated pod"
                                : " no longer allows the traffic of the isolated pod")
                        + ", because the policy's selector uses labels that were removed"));
        labels.staying()
                .forEach(each -> host.log(
                        cluster + each.named() + " still matches the isolated pod, because it selects all pods"));
    }

    private static String until(IsolatedPod pod) {
        return pod.until()
                .map(end -> " until " + end.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
    }

    private static List<String> ended(LabelRemoval labels) {
        return labels.ended().stream().map(PodFinder::named).distinct().toList();
    }

    /**
     * Records the isolation in the app's history, unless it is already recorded there. Even a pod that is already
     * isolated can be missing from the history, if the process was killed right after isolating it. A failure to write
     * the history is only logged, because the isolation itself succeeded.
     */
    private CompletableFuture<Void> record(Cluster cluster, IsolatedPod pod) {
        if (!pod.by().equals(host.by())) {
            return CompletableFuture.completedFuture(null);
        }
        Message message =
                Message.of("deed.isolated", "pod {0} isolated for {1}", pod.name(), Durations.shown(args.keep()));
        AppActionLog.Entry entry = new AppActionLog.Entry(host.scheduler().now(), host.by(), message);
        return KubeCalls.find(cluster, Kind.CONFIG_MAP, args.namespace(), ReleaseLabels.objectName(args.deployment()))
                .thenCompose(history -> history.stream()
                                .flatMap(map -> AppActionLog.in(map).stream())
                                .map(AppActionLog.Entry::message)
                                .anyMatch(each -> each.code().equals(message.code())
                                        && each.arg(0).equals(message.arg(0)))
                        ? CompletableFuture.<Void>completedFuture(null)
                        : AppActionLog.add(cluster, args.namespace(), args.deployment(), entry))
                .exceptionally(failure -> {
                    host.log("[" + cluster.name() + "] failed to record the isolation in the app's history: "
                            + Causes.describe(failure));
                    return null;
                });
    }

    /**
     * Waits for the ReplicaSet to create a replacement pod. Returns the new pod's name, or an empty string if no pod is
     * created in time.
     */
    private CompletableFuture<String> awaitReplacement(PodContext podContext, Pod isolated, int remainingPolls) {
        status = "waiting for a replacement for pod " + isolated.getMetadata().getName();
        String owner = Workloads.controller(isolated.getMetadata())
                .map(OwnerReference::getUid)
                .orElse("");
        Set<String> before = podContext.pods().stream()
                .map(each -> each.getMetadata().getUid())
                .collect(Collectors.toSet());
        return PodContext.pods(podContext.cluster(), podContext.app())
                .exceptionally(failure -> List.of())
                .thenCompose(pods -> {
                    Optional<String> next = pods.stream()
                            .filter(each -> !before.contains(each.getMetadata().getUid()))
                            .filter(each -> Workloads.controller(each.getMetadata())
                                    .filter(ref -> ref.getUid().equals(owner))
                                    .isPresent())
                            .map(each -> each.getMetadata().getName())
                            .findFirst();
                    String cluster = "[" + podContext.cluster().name() + "] ";
                    if (next.isPresent()) {
                        host.log(cluster + "replacement pod " + next.get() + " was created");
                        return CompletableFuture.completedFuture(next.get());
                    }
                    if (remainingPolls == 1 || stoppedBy != null) {
                        host.log(
                                cluster
                                        + "no replacement pod has been created yet. Run 'kubectl describe replicaset' to see why");
                        return CompletableFuture.completedFuture("");
                    }
                    CompletableFuture<String> later = new CompletableFuture<>();
                    host.scheduler()
                            .after(
                                    POLL_INTERVAL,
                                    () -> Futures.pass(
                                            awaitReplacement(podContext, isolated, remainingPolls - 1), later));
                    return later;
                });
    }

    private Map<String, Object> result(IsolatedPod pod, String successor, List<String> policies) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("cluster", pod.cluster());
        result.put("namespace", args.namespace());
        result.put("app", args.deployment());
        result.put("pod", pod.name());
        result.put("node", pod.pod().getSpec().getNodeName());
        result.put(
                "until",
                pod.until()
                        .map(end -> end.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse(""));
        result.put("successor", successor);
        result.put("endedPolicies", new ArrayList<>(policies));
        return result;
    }
}
