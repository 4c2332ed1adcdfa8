package io.jenkins.plugins.greyrelease.capacity;

import java.math.BigDecimal;
import java.util.Map;

/**
 * A pair of CPU and memory amounts.
 *
 * @param cpu in cores; 0 if unset
 * @param memory in bytes; 0 if unset
 */
public record Amounts(double cpu, double memory) {
    public static final Amounts NONE = new Amounts(0, 0);

    /** @param amounts keyed by resource name */
    public static Amounts of(Map<String, BigDecimal> amounts) {
        return new Amounts(
                amounts.getOrDefault("cpu", BigDecimal.ZERO).doubleValue(),
                amounts.getOrDefault("memory", BigDecimal.ZERO).doubleValue());
    }

    public Amounts plus(Amounts other) {
        return new Amounts(cpu + other.cpu, memory + other.memory);
    }

    public Amounts minus(Amounts other) {
        return new Amounts(cpu - other.cpu, memory - other.memory);
    }

    Amounts times(double factor) {
        return new Amounts(cpu * factor, memory * factor);
    }
}
