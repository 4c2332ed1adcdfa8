package io.jenkins.plugins.greyrelease.capacity;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The usage of a pod or node from the metrics API. It is parsed from the generic object because fabric8 7.3.1 misreads
 * the windows that metrics-server writes: {@code 10.065s} as 65 seconds, and {@code 14.999999s} as eleven days.
 *
 * @param at the end of the window
 * @param window the averaging period
 * @param used the usage of each resource in cores or bytes, summed over all containers of a pod
 */
public record UsageSample(String name, Instant at, Duration window, Map<String, BigDecimal> used) {
    private static final Pattern PART = Pattern.compile("(\\d{1,12}(?:\\.\\d{0,9})?)(h|ms|m|us|µs|ns|s)");
    private static final Map<String, BigDecimal> NANOS = Map.of(
            "h", new BigDecimal(3_600_000_000_000L),
            "m", new BigDecimal(60_000_000_000L),
            "s", new BigDecimal(1_000_000_000L),
            "ms", new BigDecimal(1_000_000),
            "us", new BigDecimal(1_000),
            "µs", new BigDecimal(1_000),
            "ns", BigDecimal.ONE);

    public UsageSample {
        used = Map.copyOf(used);
    }

    /** Returns empty if the sample has no timestamp, because it might be stale. */
    public static Optional<UsageSample> of(GenericKubernetesResource metrics) {
        Map<String, BigDecimal> used = new TreeMap<>();
        add(metrics.get("usage"), used);
        if (metrics.get("containers") instanceof Iterable<?> containers) {
            for (Object each : containers) {
                if (each instanceof Map<?, ?> container) {
                    add(container.get("usage"), used);
                }
            }
        }
        return time(metrics.get("timestamp"))
                .map(at -> new UsageSample(
                        metrics.getMetadata().getName(),
                        at,
                        window(String.valueOf((Object) metrics.get("window"))),
                        used));
    }

    private static void add(Object usage, Map<String, BigDecimal> used) {
        if (usage instanceof Map<?, ?> amounts) {
            amounts.forEach((resource, amount) -> used.merge(
                    String.valueOf(resource),
                    Quantity.parse(String.valueOf(amount)).getNumericalAmount(),
                    BigDecimal::add));
        }
    }

    private static Optional<Instant> time(Object text) {
        try {
            return Optional.of(Instant.parse(String.valueOf(text)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a Go duration, or returns zero if the text is not a valid duration.
     *
     * <p>Example: {@code 1m15.5s} is 75.5 seconds.
     */
    public static Duration window(String text) {
        Matcher part = PART.matcher(text);
        BigDecimal nanos = BigDecimal.ZERO;
        while (part.find()) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(NANOS.get(part.group(2))));
        }
        return Duration.ofNanos(nanos.longValue());
    }
}
