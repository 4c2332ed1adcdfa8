package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.AppDeeds;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import io.jenkins.plugins.greyrelease.step.pod.PodFinder.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * {@code isolatePod}: one write takes the pod out of everything and limits its time. Its ReplicaSet then lets it go and
 * makes another one.
 *
 * <p>Threads: as {@link StepEnvironment} says.
 */
final class IsolatePodRun implements RunningTask {
    /** How often to look and decide again after a conflict. */
    private static final int MOST_LOOKS = 5;

    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** How often to look for the pod that takes its place. */
    private static final int WAITS = 30;
    /** Under this name the step notes which pod it takes, so that it takes no other one after a restart. */
    private static final String CHOSEN = "isolated";

    private final StepEnvironment host;
    private final IsolatePodArgs args;
    private final List<FleetMember> members;
    private volatile String status = "about to begin";
    private volatile String stoppedBy;

    IsolatePodRun(StepEnvironment host, IsolatePodArgs args, List<FleetMember> members) {
        this.host = host;
        this.args = args;
        this.members = List.copyOf(members);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        return isolate(1).exceptionally(failure -> {
            Throwable cause = Causes.of(failure);
            if (cause instanceof RefusedException || cause instanceof KubeException) {
                return new StepOutcome(Status.of(cause), cause.getMessage(), Map.of());
            }
            throw new IllegalStateException(cause);
        });
    }

    @Override
    public void stop(String by) {
        stoppedBy = by;
    }

    @Override
    public String status() {
        return status;
    }

    private CompletableFuture<StepOutcome> isolate(int looks) {
        status = "looks at the pods of " + args.deployment();
        return Futures.all(members.stream().map(this::look).toList())
                .thenCompose(this::decide)
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof KubeException kube
                                && kube.reason() == Reason.CONFLICT
                                && looks < MOST_LOOKS
                        ? isolate(looks + 1)
                        : CompletableFuture.failedFuture(failure));
    }

    /** The answer of a cluster, or why there is none. */
    private record Look(Optional<PodSurroundings> seen, Optional<KubeException> failure) {}

    private CompletableFuture<Look> look(FleetMember member) {
        return PodSurroundings.read(member.cluster(), args.namespace(), args.deployment())
                .thenApply(seen -> new Look(Optional.of(seen), Optional.empty()))
                .exceptionally(failure -> new Look(
                        Optional.empty(),
                        Optional.of(
                                KubeException.of(member.name(), "read the pods of " + args.deployment(), failure))));
    }

    private CompletableFuture<StepOutcome> decide(List<Look> looks) {
        if (stoppedBy != null) {
            return CompletableFuture.completedFuture(
                    new StepOutcome(Status.ABORTED, "stopped by " + stoppedBy + "; nothing was changed", Map.of()));
        }
        List<KubeException> failures =
                looks.stream().flatMap(each -> each.failure().stream()).toList();
        List<PodSurroundings> seen =
                looks.stream().flatMap(each -> each.seen().stream()).toList();
        Optional<String> name = host.kept(CHOSEN).or(args::pod);
        Optional<IsolatedPod> done = seen.stream()
                .flatMap(each -> each.isolated().stream())
                .filter(each -> name.filter(each.name()::equals).isPresent())
                .findFirst();
        if (done.isPresent()) {
            host.log("[" + done.get().cluster() + "] pod " + done.get().name() + " is isolated already"
                    + until(done.get()));
            return CompletableFuture.completedFuture(
                    new StepOutcome(Status.SUCCESS, "", result(done.get(), "", List.of())));
        }
        PodChoice choice;
        try {
            choice = PodChoice.of(
                    seen,
                    pod -> Selector.matches(
                            args.podSelector(), pod.getMetadata().getLabels()),
                    name);
        } catch (RefusedException e) {
            // a cluster that does not answer may have it
            throw failures.isEmpty() ? e : failures.get(0);
        }
        failures.forEach(each -> host.log("not looked at: " + each.getMessage()));
        return isolate(choice);
    }

    private CompletableFuture<StepOutcome> isolate(PodChoice choice) {
        Pod pod = choice.pod();
        PodSurroundings where = choice.where();
        Optional<String> needed = where.needs(pod);
        if (needed.isPresent() && !args.force()) {
            throw new RefusedException("pod " + choice.name() + " in "
                    + where.cluster().name() + " is ready, and " + needed.get()
                    + ", or give force: true. Nothing was changed");
        }
        LabelRemoval labels = LabelRemoval.of(pod.getMetadata().getLabels(), where.finders());
        labels.staying().stream()
                .filter(each -> each.role() == Role.OWNS)
                .findFirst()
                .ifPresent(owner -> {
                    throw new RefusedException(owner.named() + " in "
                            + where.cluster().name()
                            + " takes up every pod that has no owner, whatever its labels; change its selector first");
                });
        Instant now = host.scheduler().now();
        Pod wanted = IsolatedPod.of(pod, labels, args.deployment(), host.by(), now, args.keep());
        status = "isolates pod " + choice.name() + " in " + where.cluster().name();
        return host.keep(CHOSEN, choice.name())
                .thenCompose(kept -> where.cluster().update(Kind.POD, pod, wanted, WriteOptions.FOR_REAL))
                .thenCompose(written -> {
                    IsolatedPod isolated = IsolatedPod.read(where.cluster().name(), written)
                            .orElseThrow(() -> new IllegalStateException("the API server dropped our label"));
                    tell(choice, isolated, labels);
                    return record(where.cluster(), isolated, now)
                            .thenCompose(recorded -> successor(where, pod, WAITS))
                            .thenApply(
                                    next -> new StepOutcome(Status.SUCCESS, "", result(isolated, next, ended(labels))));
                });
    }

    private void tell(PodChoice choice, IsolatedPod isolated, LabelRemoval labels) {
        String cluster = "[" + isolated.cluster() + "] ";
        int restarts = PodState.restarts(choice.pod());
        host.log(cluster + "pod " + isolated.name() + " (" + CountText.of(restarts, "restart")
                + ") is isolated on " + isolated.pod().getSpec().getNodeName() + until(isolated)
                + "; it lost the labels "
                + String.join(", ", labels.removed(choice.pod().getMetadata().getLabels())));
        labels.ended()
                .forEach(policy -> host.log(cluster + policy.named()
                        + (policy.role() == Role.LIMITS
                                ? " does not limit its traffic any more"
                                : " does not let it through any more")
                        + ": the app is found by the same labels"));
        labels.staying().forEach(each -> host.log(cluster + each.named() + " still counts it: it selects all pods"));
    }

    private static String until(IsolatedPod pod) {
        return pod.until()
                .map(end -> ", until " + end.truncatedTo(ChronoUnit.SECONDS))
                .orElse("");
    }

    private static List<String> ended(LabelRemoval labels) {
        return labels.ended().stream().map(PodFinder::named).distinct().toList();
    }

    /** The pod is isolated already: a record that cannot be written does not change that. */
    private CompletableFuture<Void> record(Cluster cluster, IsolatedPod pod, Instant now) {
        String text = "pod " + pod.name() + " isolated for " + Durations.shown(args.keep());
        return AppDeeds.add(cluster, args.namespace(), args.deployment(), new AppDeeds.Deed(now, host.by(), text))
                .exceptionally(failure -> {
                    host.log("[" + cluster.name() + "] not in the history: " + Causes.words(failure));
                    return null;
                });
    }

    /** Waits until the ReplicaSet has made another pod; empty if it does not. */
    private CompletableFuture<String> successor(PodSurroundings where, Pod isolated, int waits) {
        status = "waits for the pod that takes the place of "
                + isolated.getMetadata().getName();
        String owner = Workloads.controller(isolated.getMetadata())
                .map(OwnerReference::getUid)
                .orElse("");
        Set<String> before =
                where.pods().stream().map(each -> each.getMetadata().getUid()).collect(Collectors.toSet());
        return PodSurroundings.pods(where.cluster(), where.app())
                .exceptionally(failure -> List.of())
                .thenCompose(pods -> {
                    Optional<String> next = pods.stream()
                            .filter(each -> !before.contains(each.getMetadata().getUid()))
                            .filter(each -> Workloads.controller(each.getMetadata())
                                    .filter(ref -> ref.getUid().equals(owner))
                                    .isPresent())
                            .map(each -> each.getMetadata().getName())
                            .findFirst();
                    String cluster = "[" + where.cluster().name() + "] ";
                    if (next.isPresent()) {
                        host.log(cluster + "pod " + next.get() + " takes its place");
                        return CompletableFuture.completedFuture(next.get());
                    }
                    if (waits == 1 || stoppedBy != null) {
                        host.log(cluster + "no pod has taken its place yet; 'kubectl describe replicaset' says why");
                        return CompletableFuture.completedFuture("");
                    }
                    CompletableFuture<String> later = new CompletableFuture<>();
                    host.scheduler().after(PAUSE, () -> Futures.pass(successor(where, isolated, waits - 1), later));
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
