package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Drains one round, which is a group of cordoned nodes that are drained together. Runs on the maintenance's serial
 * executor.
 */
final class DrainRound {
    private final List<String> nodes;
    private final EvictionOptions evictionOptions;
    private final DrainContext context;
    /** The UIDs of the pods that were isolated for debugging and have already been reported in the log. */
    private final Set<String> reported = new HashSet<>();

    private final Duration startTime;
    private final StalledDrainLog held;
    private final StatefulSetEvictions statefulSets;
    private final Map<String, AppDrain> apps = new TreeMap<>();
    /**
     * The number of available pods that each app had before its first eviction. The drain of these nodes is complete
     * only when each app has that many available pods again.
     */
    private final Map<String, Integer> availableBefore = new TreeMap<>();

    DrainRound(List<String> nodes, EvictionOptions evictionOptions, DrainContext context) {
        this.evictionOptions = evictionOptions;
        this.nodes = nodes;
        this.context = context;
        this.startTime = context.elapsed();
        this.held = new StalledDrainLog(context);
        this.statefulSets = new StatefulSetEvictions(context);
    }

    List<String> nodes() {
        return nodes;
    }

    /**
     * Takes over any {@link DrainReservation} that an earlier process left behind, so that this process removes it
     * later.
     */
    void adoptReservations(DrainSnapshot snapshot) {
        statefulSets.adoptReservations(snapshot);
        for (Deployment each : snapshot.deployments()) {
            if (DrainReservation.on(each)
                    .filter(reservation -> reservation.by().equals(context.id()))
                    .isPresent()) {
                String app = each.getMetadata().getNamespace() + "/"
                        + each.getMetadata().getName();
                AppDrain drain = new AppDrain(app, context, statefulSets);
                drain.adoptReservation();
                apps.put(app, drain);
            }
        }
    }

    int evicted() {
        return apps.values().stream().mapToInt(AppDrain::total).sum();
    }

    Duration elapsed() {
        return context.elapsed().minus(startTime);
    }

    /** Evicts the pods whose eviction is allowed now. */
    void reconcile(DrainSnapshot snapshot) {
        Map<String, List<Pod>> waiting = new TreeMap<>();
        for (Pod pod : remainingPods(snapshot)) {
            // The pod might have been isolated for debugging after the maintenance started.
            Optional<String> isolated = evictionOptions.keepsIsolated(pod);
            if (isolated.isEmpty()) {
                waiting.computeIfAbsent(snapshot.app(pod), app -> new ArrayList<>())
                        .add(pod);
            } else if (reported.add(pod.getMetadata().getUid())) {
                context.log("pod " + DrainedPods.name(pod) + " on " + DrainedPods.node(pod) + " " + isolated.get());
            }
        }
        for (String app : waiting.keySet()) {
            availableBefore.computeIfAbsent(app, snapshot::available);
            apps.computeIfAbsent(app, key -> new AppDrain(key, context, statefulSets));
        }
        Map<String, String> shortages = shortages(snapshot);
        apps.forEach((app, drain) -> {
            List<Pod> appPods = waiting.getOrDefault(app, List.of());
            drain.reconcile(snapshot, appPods);
            held.update(snapshot, app, appPods, drain, shortages.get(app));
        });
    }

    private List<Pod> remainingPods(DrainSnapshot snapshot) {
        return nodes.stream().flatMap(node -> snapshot.moving(node).stream()).toList();
    }

    /**
     * Whether all pods have left the nodes, all evicted pods have been replaced, and no {@link DrainReservation}
     * remains.
     */
    boolean done(DrainSnapshot snapshot) {
        return remainingPods(snapshot).isEmpty()
                && isIdle()
                && shortages(snapshot).isEmpty();
    }

    boolean isIdle() {
        return statefulSets.isIdle() && apps.values().stream().allMatch(AppDrain::idle);
    }

    void stop() {
        apps.values().forEach(AppDrain::stop);
    }

    private Map<String, String> shortages(DrainSnapshot snapshot) {
        Map<String, String> shortages = new TreeMap<>();
        availableBefore.forEach((app, pods) -> {
            // The app may have been scaled down in the meantime.
            int wanted = Math.min(pods, snapshot.desiredReplicas(app));
            if (snapshot.available(app) < wanted) {
                shortages.put(app, app + " has " + snapshot.available(app) + " of " + wanted + " pods available");
            }
        });
        return shortages;
    }

    /** Returns an error message if another client has uncordoned one of the nodes or removed its maintenance label. */
    Optional<String> interference(DrainSnapshot snapshot) {
        for (String name : nodes) {
            Node node = snapshot.nodes().get(name);
            if (node == null) {
                continue;
            }
            boolean ours = NodeLabels.read(node)
                    .filter(mark -> mark.id().equals(context.id()))
                    .isPresent();
            if (!ours || !NodeLabels.cordoned(node)) {
                return Optional.of("another client uncordoned node " + name
                        + " or removed its maintenance label during the drain");
            }
        }
        return Optional.empty();
    }

    /** Returns the error message to use if the body of the {@code nodeMaintenance} step fails. */
    String failureMessage(Verdict verdict, Throwable failure) {
        String reason = verdict instanceof Verdict.Rejected rejected ? rejected.reason() : String.valueOf(failure);
        return "the nodeMaintenance block failed on nodes " + nodes + ": " + reason
                + "\nThe nodes remain cordoned. Rerun the maintenance to"
                + " retry these nodes, or run kubectl uncordon";
    }

    /** Returns the timeout message, which lists the pods and apps that the drain is still waiting for. */
    String timeoutMessage(DrainSnapshot snapshot, Duration limit) {
        return "the drain of nodes " + nodes + " did not finish within " + Durations.shown(limit) + ":\n"
                + String.join("\n", blockers(snapshot)) + "\nThe nodes remain cordoned. Fix the cause and rerun"
                + " the maintenance, or run kubectl uncordon";
    }

    private List<String> blockers(DrainSnapshot snapshot) {
        List<String> blockers = new ArrayList<>();
        for (Pod pod : remainingPods(snapshot)) {
            String named = "pod " + DrainedPods.name(pod) + " on " + DrainedPods.node(pod);
            List<String> finalizers = pod.getMetadata().getFinalizers();
            if (!DrainedPods.isTerminating(pod)) {
                AppDrain app = apps.get(snapshot.app(pod));
                String reason = evictionOptions
                        .keepsIsolated(pod)
                        .map(problem -> "the pod " + problem)
                        .orElse(app == null ? "" : app.waitReason());
                blockers.add(named + " has not been evicted" + (reason.isEmpty() ? "" : ": " + reason));
            } else if (finalizers != null && !finalizers.isEmpty()) {
                blockers.add(named + " is stuck in Terminating because of the finalizers " + finalizers);
            } else {
                blockers.add(named + " is stuck in Terminating (the pod ignores SIGTERM, or its node is unreachable)");
            }
        }
        blockers.addAll(shortages(snapshot).values());
        return blockers;
    }
}
