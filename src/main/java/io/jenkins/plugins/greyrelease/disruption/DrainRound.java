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

/** Drains the cordoned nodes of one round. Runs on the maintenance's serial executor. */
final class DrainRound {
    private final List<String> nodes;
    private final EvictionTerms terms;
    private final DrainContext setting;
    /** The UIDs of the isolated pods that have been logged. */
    private final Set<String> reported = new HashSet<>();

    private final Duration begun;
    private final HeldPods held;
    private final Map<String, AppDrain> apps = new TreeMap<>();
    /** The available pods of each app before its first eviction. The round waits until that number is restored. */
    private final Map<String, Integer> before = new TreeMap<>();

    DrainRound(List<String> nodes, EvictionTerms terms, DrainContext setting) {
        this.terms = terms;
        this.nodes = nodes;
        this.setting = setting;
        this.begun = setting.elapsed();
        this.held = new HeldPods(setting);
    }

    List<String> nodes() {
        return nodes;
    }

    /** Adopts the reservations of an earlier process, so that they are released. */
    void takeUpClaims(DrainSnapshot objects) {
        for (Deployment each : objects.deployments()) {
            if (DrainReservation.on(each)
                    .filter(claim -> claim.by().equals(setting.id()))
                    .isPresent()) {
                String app = each.getMetadata().getNamespace() + "/"
                        + each.getMetadata().getName();
                AppDrain drain = new AppDrain(app, setting);
                drain.takeUp();
                apps.put(app, drain);
            }
        }
    }

    int evicted() {
        return apps.values().stream().mapToInt(AppDrain::total).sum();
    }

    Duration lasts() {
        return setting.elapsed().minus(begun);
    }

    /** Evicts the pods that may be evicted now. */
    void look(DrainSnapshot objects) {
        Map<String, List<Pod>> waiting = new TreeMap<>();
        for (Pod pod : left(objects)) {
            // The pod may have been isolated after the maintenance started.
            Optional<String> isolated = terms.keepsIsolated(pod);
            if (isolated.isEmpty()) {
                waiting.computeIfAbsent(objects.app(pod), app -> new ArrayList<>())
                        .add(pod);
            } else if (reported.add(pod.getMetadata().getUid())) {
                setting.log("pod " + DrainedPods.name(pod) + " on " + DrainedPods.node(pod) + " " + isolated.get());
            }
        }
        for (String app : waiting.keySet()) {
            before.computeIfAbsent(app, objects::available);
            apps.computeIfAbsent(app, key -> new AppDrain(key, setting));
        }
        Map<String, String> lacking = lacking(objects);
        apps.forEach((app, drain) -> {
            List<Pod> its = waiting.getOrDefault(app, List.of());
            drain.look(objects, its);
            held.look(objects, app, its, drain, lacking.get(app));
        });
    }

    private List<Pod> left(DrainSnapshot objects) {
        return nodes.stream().flatMap(node -> objects.moving(node).stream()).toList();
    }

    /** Whether the nodes are empty, no reservation is held, and all evicted pods have been replaced. */
    boolean done(DrainSnapshot objects) {
        return left(objects).isEmpty() && quiet() && lacking(objects).isEmpty();
    }

    boolean quiet() {
        return apps.values().stream().allMatch(AppDrain::idle);
    }

    void stop() {
        apps.values().forEach(AppDrain::stop);
    }

    private Map<String, String> lacking(DrainSnapshot objects) {
        Map<String, String> lacking = new TreeMap<>();
        before.forEach((app, pods) -> {
            // The app may have been scaled down in the meantime.
            int wanted = Math.min(pods, objects.wanted(app));
            if (objects.available(app) < wanted) {
                lacking.put(app, app + " has " + objects.available(app) + " of " + wanted + " pods available");
            }
        });
        return lacking;
    }

    /** Reports a node that another client has uncordoned or unlabelled. */
    Optional<String> interfered(DrainSnapshot objects) {
        for (String name : nodes) {
            Node node = objects.nodes().get(name);
            if (node == null) {
                continue;
            }
            boolean ours = NodeLabels.on(node)
                    .filter(mark -> mark.id().equals(setting.id()))
                    .isPresent();
            if (!ours || !NodeLabels.cordoned(node)) {
                return Optional.of("somebody uncordoned " + name + " or took its mark off while it was drained");
            }
        }
        return Optional.empty();
    }

    /** Returns the error message for a failed block. */
    String failed(Verdict verdict, Throwable failure) {
        String why = verdict instanceof Verdict.Rejected rejected ? rejected.reason() : String.valueOf(failure);
        return "the work on " + nodes + " failed: " + why
                + "\nThey stay cordoned; run it again to work on them again, or uncordon them";
    }

    /** Returns the timeout message, which lists what the round is still waiting for. */
    String late(DrainSnapshot objects, Duration limit) {
        return "the drain of " + nodes + " has not ended within " + Durations.shown(limit) + ":\n"
                + String.join("\n", hanging(objects))
                + "\nThe nodes stay cordoned; see to that and run it again, or uncordon them";
    }

    private List<String> hanging(DrainSnapshot objects) {
        List<String> hanging = new ArrayList<>();
        for (Pod pod : left(objects)) {
            String named = "pod " + DrainedPods.name(pod) + " on " + DrainedPods.node(pod);
            List<String> finalizers = pod.getMetadata().getFinalizers();
            if (!DrainedPods.leaving(pod)) {
                AppDrain app = apps.get(objects.app(pod));
                String why = terms.keepsIsolated(pod)
                        .map(problem -> "it " + problem)
                        .orElse(app == null ? "" : app.standing());
                hanging.add(named + " is still there" + (why.isEmpty() ? "" : ": " + why));
            } else if (finalizers != null && !finalizers.isEmpty()) {
                hanging.add(named + " is kept by finalizers " + finalizers);
            } else {
                hanging.add(named + " has been told to end and does not (it ignores SIGTERM, or its node is silent)");
            }
        }
        hanging.addAll(lacking(objects).values());
        return hanging;
    }
}
