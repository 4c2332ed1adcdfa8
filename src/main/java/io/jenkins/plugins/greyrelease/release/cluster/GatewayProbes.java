package io.jenkins.plugins.greyrelease.release.cluster;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.release.traffic.RouteProbe;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Polls gateway pods for the version of the routes that they have applied, until all have applied the newest. Gives up
 * after {@link #PATIENCE} if no pod reports a version, and does not retry if there are no such pods or the request is
 * forbidden.
 *
 * <p>Confined to the release's executor.
 */
final class GatewayProbes {
    private static final Duration FIRST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofSeconds(2);
    /** Equals the fixed wait that a release uses if it cannot probe. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Runnable news;
    private final Map<String, List<String>> heard = new HashMap<>();
    private Map<String, RouteProbe> wanted = Map.of();
    private boolean forbidden;

    /** @param news called when the pods' responses change */
    GatewayProbes(Cluster cluster, Scheduler scheduler, Executor serial, Runnable news) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.serial = serial;
        this.news = news;
    }

    /** Returns the latest responses of the gateway pods, by route. */
    Map<String, List<String>> heard() {
        return Map.copyOf(heard);
    }

    /** Sets the current routes, and starts probing those that have changed. */
    void note(Collection<RouteProbe> probes) {
        Map<String, RouteProbe> before = wanted;
        wanted = probes.stream().collect(Collectors.toMap(RouteProbe::route, probe -> probe));
        heard.keySet().retainAll(wanted.keySet());
        wanted.values().stream()
                .filter(probe -> !probe.gateways().isEmpty() && !probe.equals(before.get(probe.route())))
                .forEach(probe -> ask(probe, FIRST, scheduler.elapsed()));
    }

    void close() {
        wanted = Map.of();
    }

    private void ask(RouteProbe probe, Duration again, Duration since) {
        if (forbidden || !probe.equals(wanted.get(probe.route()))) {
            return;
        }
        answers(probe)
                .whenComplete((answers, failure) -> serial.execute(() -> {
                    if (!probe.equals(wanted.get(probe.route()))) {
                        return;
                    }
                    forbidden = failure != null
                            && Causes.of(failure) instanceof KubeException kube
                            && kube.reason() == Reason.FORBIDDEN;
                    note(probe, failure == null ? answers : List.of(), again, since);
                }));
    }

    private void note(RouteProbe probe, List<String> answers, Duration again, Duration since) {
        boolean changed = !answers.equals(heard.put(probe.route(), answers));
        boolean follow = !answers.isEmpty() && answers.stream().allMatch(probe.epoch()::equals);
        boolean silent = answers.stream().allMatch(String::isEmpty);
        boolean late = scheduler.elapsed().minus(since).compareTo(PATIENCE) > 0;
        if (!answers.isEmpty() && !follow && !(silent && late)) {
            Duration longer = again.multipliedBy(2);
            scheduler.after(
                    again,
                    () -> serial.execute(() -> ask(probe, longer.compareTo(LONGEST) > 0 ? LONGEST : longer, since)));
        }
        if (changed) {
            news.run();
        }
    }

    private CompletableFuture<List<String>> answers(RouteProbe probe) {
        GatewayPods gateways = new GatewayPods(cluster);
        return Futures.all(probe.gateways().stream().map(gateways::of).toList())
                .thenCompose(pods -> Futures.all(pods.stream()
                        .flatMap(List::stream)
                        .distinct()
                        .map(pod -> answer(probe, pod))
                        .toList()));
    }

    /** Returns the epoch that the pod has applied, or an empty string if it reports none. */
    private CompletableFuture<String> answer(RouteProbe probe, GatewayPods.Listening pod) {
        return cluster.redirect(probe.request(pod.namespace(), pod.pod(), pod.port()))
                .handle((location, failure) -> {
                    if (failure != null
                            && Causes.of(failure) instanceof KubeException kube
                            && kube.reason() == Reason.FORBIDDEN) {
                        throw kube;
                    }
                    return failure == null ? RouteProbe.answer(location).orElse("") : "";
                });
    }
}
