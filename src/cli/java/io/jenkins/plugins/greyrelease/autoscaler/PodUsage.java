package io.jenkins.plugins.greyrelease.autoscaler;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.capacity.UsageSample;
import io.jenkins.plugins.greyrelease.kube.PodResources;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes pod usage from metrics API samples. A sample is used only if its averaging period began after the pod became
 * ready, because usage during startup does not reflect the load. Performs no I/O.
 */
final class PodUsage {
    private static final BigDecimal MILLI = BigDecimal.valueOf(1000);

    private PodUsage() {}

    /** Returns a reading of the pods' CPU usage in millicores, or of their memory usage in bytes. */
    static MetricReading of(ScalingTarget.Resource source, List<Pod> pods, List<UsageSample> metrics) {
        Map<String, UsageSample> byName = new HashMap<>();
        metrics.forEach(each -> byName.put(each.name(), each));
        Set<String> ready = new HashSet<>();
        Map<String, Double> samples = new HashMap<>();
        int others = 0;
        Optional<BigDecimal> request = Optional.empty();
        for (Pod pod : pods) {
            if (isTerminatingOrFinished(pod)) {
                continue;
            }
            request = request.or(() -> request(pod.getSpec(), source.resource()));
            Optional<Instant> since = readySince(pod);
            String name = pod.getMetadata().getName();
            if (since.isEmpty()) {
                others++;
                continue;
            }
            ready.add(name);
            Optional.ofNullable(byName.get(name))
                    .filter(sample -> counts(sample, since.get()))
                    .ifPresent(sample -> samples.put(name, used(sample, source.resource())));
        }
        if (source.ofRequest() && request.isEmpty()) {
            return new MetricReading.Failed(
                    source.name(),
                    pods.isEmpty() ? "the app has no pods" : "a container has no " + source.resource() + " request");
        }
        BigDecimal target = source.ofRequest() ? source.target().multiply(request.get()) : source.target();
        return MetricReading.ofPods(source.name(), toDisplayUnit(target, source.resource()), ready, others, samples);
    }

    private static boolean isTerminatingOrFinished(Pod pod) {
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        return pod.getMetadata().getDeletionTimestamp() != null || "Failed".equals(phase) || "Succeeded".equals(phase);
    }

    private static Optional<Instant> readySince(Pod pod) {
        if (pod.getStatus() == null || pod.getStatus().getConditions() == null) {
            return Optional.empty();
        }
        return pod.getStatus().getConditions().stream()
                .filter(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()))
                .map(PodCondition::getLastTransitionTime)
                .findFirst()
                .map(Instant::parse);
    }

    private static boolean counts(UsageSample sample, Instant readySince) {
        return !sample.at().isBefore(readySince.plus(sample.window()));
    }

    private static double used(UsageSample sample, String resource) {
        return toDisplayUnit(sample.used().getOrDefault(resource, BigDecimal.ZERO), resource);
    }

    /** Converts CPU to millicores, the unit that users expect. */
    private static double toDisplayUnit(BigDecimal amount, String resource) {
        return ("cpu".equals(resource) ? amount.multiply(MILLI) : amount).doubleValue();
    }

    /**
     * Returns the pod-level resource request if it is set, and otherwise the sum of the requests of the containers and
     * sidecars. Returns empty if a container or sidecar has no request. Follows calculatePodRequests in Kubernetes
     * (replica_calculator.go).
     */
    private static Optional<BigDecimal> request(PodSpec spec, String resource) {
        if (spec.getResources() != null
                && spec.getResources().getRequests() != null
                && spec.getResources().getRequests().containsKey(resource)) {
            return Optional.of(spec.getResources().getRequests().get(resource).getNumericalAmount());
        }
        List<Container> running = new ArrayList<>(spec.getContainers());
        Optional.ofNullable(spec.getInitContainers()).orElse(List.of()).stream()
                .filter(PodResources::isSidecar)
                .forEach(running::add);
        BigDecimal sum = BigDecimal.ZERO;
        for (Container each : running) {
            Map<String, Quantity> requests =
                    each.getResources() == null ? null : each.getResources().getRequests();
            Quantity request = requests == null ? null : requests.get(resource);
            if (request == null) {
                return Optional.empty();
            }
            sum = sum.add(request.getNumericalAmount());
        }
        return sum.signum() == 0 ? Optional.empty() : Optional.of(sum);
    }
}
