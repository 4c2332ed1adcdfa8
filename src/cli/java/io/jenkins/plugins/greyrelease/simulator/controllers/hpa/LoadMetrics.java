package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel.Load;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel.Sharing;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Simulates how a metrics server samples pods. The load on each running pod is sampled every 15 seconds, with a window
 * of 30 seconds. A pod that is younger than the window has no sample yet.
 */
final class LoadMetrics {
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(15);
    static final Duration WINDOW = Duration.ofSeconds(30);

    private final LoadModel model;
    private final Scheduler time;

    LoadMetrics(LoadModel model, Scheduler time) {
        this.model = model;
        this.time = time;
    }

    /**
     * The samples by pod name, or empty if the app has no load for this metric.
     *
     * @param app the name of the stable Deployment
     * @param pods all pods of the app
     */
    Optional<Map<String, HpaSample>> samples(String namespace, String app, String metric, Collection<Pod> pods) {
        Optional<Load> load = model.of(namespace, app, metric);
        if (load.isEmpty()) {
            return Optional.empty();
        }
        long serving = pods.stream().filter(PodQueries::serves).count();
        Instant taken = lastScrape();
        double total = milli(load.get());
        Map<String, HpaSample> samples = new TreeMap<>();
        for (Pod pod : pods) {
            if (measured(pod, taken)) {
                boolean isPerPod = load.get().sharing() == Sharing.PER_POD;
                double share = isPerPod ? total : PodQueries.serves(pod) ? total / serving : 0;
                long used = Math.min(Math.round(share), limit(pod, metric));
                samples.put(pod.getMetadata().getName(), new HpaSample(used, taken, WINDOW));
            }
        }
        return Optional.of(samples);
    }

    /** Returns the total value of the metric for the whole app, in thousandths of the unit. */
    OptionalLong total(String namespace, String app, String metric) {
        return model.of(namespace, app, metric)
                .map(load -> OptionalLong.of(Math.round(milli(load))))
                .orElse(OptionalLong.empty());
    }

    private double milli(Load load) {
        double now = load.trace().at(time.elapsed());
        return "cpu".equals(load.metric()) ? now : now * 1000;
    }

    Instant lastScrape() {
        long since = time.elapsed().toNanos() % SCRAPE_INTERVAL.toNanos();
        return time.now().minusNanos(since);
    }

    private static boolean measured(Pod pod, Instant taken) {
        return "Running".equals(PodQueries.phase(pod))
                && pod.getStatus().getStartTime() != null
                && !ApiTimes.parse(pod.getStatus().getStartTime()).plus(WINDOW).isAfter(taken);
    }

    /** A pod's usage cannot exceed the resource limits of its containers. */
    private static long limit(Pod pod, String metric) {
        BigDecimal sum = BigDecimal.ZERO;
        for (Container each : pod.getSpec().getContainers()) {
            Map<String, Quantity> limits =
                    each.getResources() == null ? null : each.getResources().getLimits();
            Quantity limit = limits == null ? null : limits.get(metric);
            if (limit == null) {
                return Long.MAX_VALUE;
            }
            sum = sum.add(limit.getNumericalAmount());
        }
        return sum.movePointRight(3).longValue();
    }
}
