package io.jenkins.plugins.greyrelease.simulator.service;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Counts the requests that simulated pods serve. Each pod serves {@link #RATE} requests per second, multiplied by its
 * load. Thread-safe.
 */
final class PodTraffic {
    /** Requests per second that each pod serves. */
    static final int RATE = 10;

    private static final double ERROR_RATE = 0.05;

    private final Scheduler time;
    private final MonitoredPods pods;
    private final Set<String> newImages;
    /**
     * The history of cumulative request counts, by pod name and UID, because a StatefulSet reuses names. Each query for
     * a pod adds an entry with the current time.
     */
    private final Map<String, NavigableMap<Instant, Double>> totals = new HashMap<>();

    private volatile boolean errors;

    /**
     * @param newImages the images of the new version. While errors are enabled, some requests to the pods with these
     *     images fail.
     */
    PodTraffic(Scheduler time, MonitoredPods pods, Set<String> newImages) {
        this.time = time;
        this.pods = pods;
        this.newImages = Set.copyOf(newImages);
    }

    /** Sets whether a fraction ({@link #ERROR_RATE}) of the requests to the new version's pods fail. */
    void errors(boolean enabled) {
        errors = enabled;
    }

    /** The simulated time. */
    Instant now() {
        return time.now();
    }

    /**
     * Returns the pods whose full name matches the regular expression.
     *
     * @param namespace null for all namespaces
     */
    List<Pod> pods(String namespace, String nameRegex) {
        Pattern pattern = Pattern.compile(nameRegex);
        return pods.in(namespace).stream()
                .filter(pod -> pattern.matcher(pod.getMetadata().getName()).matches())
                .toList();
    }

    /**
     * Returns the number of requests that a pod served between two times. The calculation assumes that the pod has had
     * its current load ever since the previous call of this method.
     */
    synchronized long requests(Pod pod, Instant from, Instant to) {
        NavigableMap<Instant, Double> history = totals.computeIfAbsent(
                pod.getMetadata().getName() + " " + pod.getMetadata().getUid(),
                name -> new TreeMap<>(Map.of(ApiTimes.parse(pod.getMetadata().getCreationTimestamp()), 0.0)));
        Map.Entry<Instant, Double> last = history.lastEntry();
        Instant now = time.now().truncatedTo(ChronoUnit.SECONDS);
        if (now.isAfter(last.getKey())) {
            history.put(now, last.getValue() + RATE * pods.load(pod) * seconds(last.getKey(), now));
        }
        return Math.max(0, Math.round(total(history, to)) - Math.round(total(history, from)));
    }

    private static double total(NavigableMap<Instant, Double> history, Instant at) {
        Map.Entry<Instant, Double> before = history.floorEntry(at);
        Map.Entry<Instant, Double> after = history.higherEntry(at);
        if (before == null || after == null) {
            return before == null ? 0 : before.getValue();
        }
        double rate = (after.getValue() - before.getValue()) / seconds(before.getKey(), after.getKey());
        return before.getValue() + rate * seconds(before.getKey(), at);
    }

    private static long seconds(Instant from, Instant to) {
        return Duration.between(from, to).toSeconds();
    }

    /** See {@link MonitoredPods#usage}. */
    List<GenericKubernetesResource> usage(Optional<String> cluster, Kind<GenericKubernetesResource> kind) {
        return pods.usage(cluster, kind);
    }

    /** See {@link MonitoredPods#cluster}. */
    String cluster(Pod pod) {
        return pods.cluster(pod);
    }

    /** Returns the fraction of the pod's requests that fail. */
    double errors(Pod pod) {
        String image = pod.getSpec().getContainers().get(0).getImage();
        return errors && newImages.contains(image) ? ERROR_RATE : 0;
    }
}
