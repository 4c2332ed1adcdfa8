package io.jenkins.plugins.greyrelease.step.rebalance;

import static java.util.concurrent.CompletableFuture.completedFuture;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Node;
import io.jenkins.plugins.greyrelease.capacity.RecentUsage;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs {@code rebalance}. The usage is measured once. After each move, the objects are read again and the next move is
 * planned from the projected usage. After a restart, the step simply starts again.
 *
 * <p>Only one operation is in progress at a time.
 */
final class RebalanceRun extends AbstractTask {
    /** No move starts when the measured usage is older than this. */
    private static final Duration MAX_USAGE_AGE = Duration.ofMinutes(15);

    /** The key of the stored UIDs of the chosen pods, so that a restart does not reset {@code maxMoves}. */
    private static final String CHOSEN = "chosen";

    private final RebalanceArgs args;
    private final FleetMember member;
    private final Cluster cluster;
    private final RunLease lease;
    private final Mover mover;
    private final Retry retry;
    private final Map<String, String> spared = new HashMap<>();
    private final Set<String> chosen = new TreeSet<>();
    private final List<String> restored = new ArrayList<>();
    private List<Move> planned = List.of();
    private List<String> overloaded = List.of();
    private List<String> unmeasured = List.of();
    private Duration measuredAt = Duration.ZERO;

    RebalanceRun(StepEnvironment host, RebalanceArgs args, FleetMember member) {
        super(host);
        this.args = args;
        this.member = member;
        cluster = member.cluster();
        lease = new RunLease(host, cluster, outcome::completeExceptionally);
        mover = new Mover(host, cluster, lease, args.readyTimeout(), this::throwIfStopped);
        retry = Leftovers.retry(host.scheduler());
        host.kept(CHOSEN).ifPresent(uids -> chosen.addAll(List.of(uids.split(" "))));
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        Futures.pass(
                Futures.attempt(() -> args.restore() ? restore() : rebalance())
                        .exceptionally(failure -> ended(
                                Causes.of(failure) instanceof CancellationException
                                        ? Status.ABORTED
                                        : classify(failure),
                                Causes.describe(failure))),
                outcome);
        return outcome;
    }

    /** A rejection promises that nothing was changed. */
    private Status classify(Throwable failure) {
        Status result = Status.of(failure);
        return result == Status.REFUSED && !mover.moves().isEmpty() ? Status.FAILURE : result;
    }

    @Override
    public void stop(String by) {
        super.stop(by);
        lease.stopWaiting(stopped());
    }

    private CancellationException stopped() {
        return new CancellationException("stopped by " + stoppedBy);
    }

    private void throwIfStopped() {
        if (stoppedBy != null) {
            throw stopped();
        }
    }

    private boolean isDryRun() {
        return args.dryRun() || host.isDryRun();
    }

    private CompletableFuture<StepOutcome> restore() {
        status = "checking whether the run that tainted the nodes is still alive";
        return Leftovers.find(cluster, host.scheduler())
                .thenCompose(found -> found.liveOwner().thenCompose(live -> {
                    throwIfStopped();
                    return (isDryRun()
                                    ? completedFuture(found.nodes(owner -> !live.equals(Optional.of(owner))))
                                    : found.removeExcept(live))
                            .thenApply(nodes -> {
                                restored.addAll(nodes);
                                log(
                                        nodes.isEmpty()
                                                ? "no taints were left behind"
                                                : (isDryRun() ? "would remove" : "removed") + " the taint from "
                                                        + PlanText.names(nodes));
                                return live.map(
                                                owner -> ended(
                                                        Status.OPEN,
                                                        owner + " is still running in cluster " + cluster.name()
                                                                + ", and removes its taints when it ends. To stop it, abort its build or command"))
                                        .orElseGet(() -> ended(Status.SUCCESS, ""));
                            });
                }));
    }

    private CompletableFuture<StepOutcome> rebalance() {
        Supplier<CompletableFuture<RecentUsage>> source = UsageSource.of(host, args, member);
        return ClusterState.all(cluster, Kind.NODE)
                .thenAccept(this::requireNodes)
                .thenCompose(known -> {
                    if (isDryRun()) {
                        return measure(source);
                    }
                    status = "acquiring the Lease";
                    CompletableFuture<StepOutcome> work =
                            lease.acquire().thenCompose(held -> recover()).thenCompose(recovered -> measure(source));
                    return work.handle((end, failure) -> failure)
                            .thenCompose(this::cleanUp)
                            .thenCompose(done -> work);
                });
    }

    private void requireNodes(List<Node> nodes) {
        List<String> unknown = new ArrayList<>(args.policy().nodes());
        unknown.removeAll(
                nodes.stream().map(node -> node.getMetadata().getName()).toList());
        if (!unknown.isEmpty()) {
            throw new RefusedException("cannot rebalance cluster " + cluster.name() + ": these nodes do not exist: "
                    + PlanText.names(unknown) + ". Check the names in 'nodes'");
        }
    }

    /** Removes what earlier runs have left behind, and waits for their last move. */
    private CompletableFuture<Void> recover() {
        status = "finishing the work of an earlier run";
        return retry.call(() -> Leftovers.find(cluster, host.scheduler()))
                .thenCompose(found -> lease.ifHeld(() -> found.remove(owner -> true)))
                .thenCompose(nodes -> {
                    if (!nodes.isEmpty()) {
                        restored.addAll(nodes);
                        log("removed the taint of an earlier run from " + PlanText.names(nodes));
                    }
                    return retry.call(() -> MoveLog.read(cluster));
                })
                .thenCompose(log -> log.open(host.scheduler().now())
                        .map(move -> {
                            log("an earlier run did not finish moving pod "
                                    + move.pod().key() + ". Checking its app");
                            return mover.resume(move).thenAccept(result -> logResult(move, result));
                        })
                        .orElseGet(() -> completedFuture(null)));
    }

    private CompletableFuture<StepOutcome> measure(Supplier<CompletableFuture<RecentUsage>> source) {
        status = "reading the usage of nodes and pods";
        measuredAt = host.scheduler().elapsed();
        return source.get().thenCompose(usage -> read().thenCompose(state -> {
            Plan plan = plan(state, usage);
            unmeasured = PlanText.unmeasured(state, plan);
            if (plan.before().keySet().stream().noneMatch(args.policy()::covers)) {
                throw new IllegalStateException("cannot rebalance cluster " + cluster.name()
                        + ": there are no current CPU and memory metrics for "
                        + PlanText.names(unmeasured.stream()
                                .filter(args.policy()::covers)
                                .toList())
                        + ". Check the source of the metrics, and the clock of this machine");
            }
            PlanText.of(plan, state, args.policy()).forEach(this::log);
            if (isDryRun()) {
                planned = plan.steps().stream().map(Plan.Step::move).toList();
                overloaded = List.copyOf(plan.stuck().keySet());
                return completedFuture(ended(Status.SUCCESS, ""));
            }
            return next(state, usage, plan);
        }));
    }

    private CompletableFuture<ClusterState> read() {
        return retry.call(() -> ClusterState.read(cluster));
    }

    private Plan plan(ClusterState state, RecentUsage usage) {
        int left = args.policy().maxMoves()
                - (int) state.moves().stream()
                        .filter(move -> chosen.contains(move.pod().uid()))
                        .count();
        Plan plan = Planner.plan(
                state, usage, args.policy(), spared, left, host.scheduler().now());
        overloaded = PlanText.overloaded(plan, args.policy());
        return plan;
    }

    private CompletableFuture<StepOutcome> next(ClusterState state, RecentUsage usage, Plan plan) {
        throwIfStopped();
        if (plan.steps().isEmpty()) {
            return completedFuture(finished(plan));
        } else if (host.scheduler().elapsed().minus(measuredAt).compareTo(MAX_USAGE_AGE) > 0) {
            return completedFuture(ended(
                    Status.UNSTABLE,
                    "stopped rebalancing cluster " + cluster.name() + ", because the usage was measured more than "
                            + Durations.shown(MAX_USAGE_AGE) + " ago. Run the step again"));
        }
        Plan.Step step = plan.steps().get(0);
        status = "moving pod " + step.move().pod().key() + " off " + step.move().from();
        chosen.add(step.move().pod().uid());
        return host.keep(CHOSEN, String.join(" ", chosen))
                .thenCompose(kept -> mover.move(step, state.nodes()))
                .thenCompose(result -> {
                    logResult(step.move(), result);
                    spared.put(
                            step.move().pod().appKey(),
                            result.move().isPresent() ? "its app has just been moved" : result.obstacle());
                    return read().thenCompose(now -> {
                        Plan rest = plan(now, usage);
                        return result.move()
                                .filter(move -> missed(move, rest))
                                .map(move -> completedFuture(stoppedAfter(move)))
                                .orElseGet(() -> next(now, usage, rest));
                    });
                });
    }

    /** Whether the replacement runs on a node that is now overloaded, or whose load is unknown. */
    private boolean missed(Move move, Plan plan) {
        NodeLoad load = plan.before().get(move.to());
        return !move.to().isEmpty() && (load == null || args.policy().excess(load.highPercent()) >= 0);
    }

    private StepOutcome stoppedAfter(Move move) {
        return ended(
                Status.UNSTABLE,
                "stopped rebalancing cluster " + cluster.name() + ": the scheduler placed the replacement of pod "
                        + move.pod().key() + " on " + move.to()
                        + ", which has no room for its usage. Check the affinities and topology spread constraints of "
                        + move.pod().appKey() + ", or exclude the app with 'podSelector'");
    }

    private void logResult(Move move, Mover.Result result) {
        log(result.move()
                .map(ended -> ended.to().isEmpty()
                        ? move.pod().appKey() + " no longer needs a replacement"
                        : "the replacement of " + move.pod().key() + " is ready on " + ended.to())
                .orElseGet(() -> "pod " + move.pod().key() + " stays on " + move.from() + ": " + result.obstacle()));
    }

    private StepOutcome finished(Plan plan) {
        log("moved " + CountText.of(mover.moves().size(), "pod"));
        return plan.stuck().isEmpty()
                ? ended(Status.SUCCESS, "")
                : ended(
                        Status.UNSTABLE,
                        plan.stuck().entrySet().stream()
                                .map(each -> "\n" + each.getKey() + ": " + each.getValue())
                                .collect(Collectors.joining(
                                        "",
                                        "these nodes of cluster " + cluster.name()
                                                + " are still overloaded. Add capacity, or run the step again later:",
                                        "")));
    }

    /** Removes this run's taints and reservations, and gives up the Lease. */
    private CompletableFuture<Void> cleanUp(@CheckForNull Throwable earlier) {
        if (!lease.wasAcquired()) {
            return lease.release(false);
        }
        status = "removing the taints";
        return retry.call(() -> Leftovers.find(cluster, host.scheduler()))
                .thenCompose(found -> found.remove(lease.owner()::equals))
                .handle((nodes, failure) -> failure)
                .thenCompose(failure -> lease.release(failure == null).thenRun(() -> {
                    if (failure != null) {
                        log("failed to remove the taints: " + Causes.describe(failure)
                                + ". Run 'grey rebalance --cluster " + cluster.name() + " --restore'");
                        throw new CompletionException(Causes.of(earlier == null ? failure : earlier));
                    }
                }));
    }

    private StepOutcome ended(Status result, String message) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("cluster", cluster.name());
        map.put(
                "moves",
                (isDryRun() ? planned : mover.moves())
                        .stream().map(RebalanceRun::map).toList());
        map.put("overloaded", overloaded);
        map.put("unmeasured", unmeasured);
        map.put("restored", List.copyOf(restored));
        return new StepOutcome(result, message, map);
    }

    private static Map<String, Object> map(Move move) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("namespace", move.pod().namespace());
        map.put("app", move.pod().app());
        map.put("pod", move.pod().name());
        map.put("from", move.from());
        map.put("to", move.to());
        return map;
    }

    private void log(String line) {
        host.log("[" + cluster.name() + "] " + line);
    }
}
