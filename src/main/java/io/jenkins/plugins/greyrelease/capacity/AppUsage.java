package io.jenkins.plugins.greyrelease.capacity;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What an app used in one cluster in a week.
 *
 * @param containers by name
 * @param hours cores of all its pods in each hour of the week; NaN: nothing is known
 * @param versions when the pods of each version were seen first, oldest first
 * @param killedIn by container: the prefixes of the names of the pods in which it had too little memory
 */
public record AppUsage(
        Map<String, ContainerUsage> containers,
        List<Double> hours,
        List<Instant> versions,
        Map<String, Set<String>> killedIn) {
    /** Nothing is known. */
    static final AppUsage NONE =
            new AppUsage(Map.of(), Collections.nCopies(Week.HOURS, Double.NaN), List.of(), Map.of());

    public AppUsage {
        containers = Collections.unmodifiableMap(new TreeMap<>(containers));
        hours = List.copyOf(hours);
        versions = versions.stream().sorted().toList();
        killedIn = Map.copyOf(killedIn);
    }

    /** Hours of which something is known. */
    public int known() {
        return (int) hours.stream().filter(cores -> !cores.isNaN()).count();
    }

    /** Whether anything is known of the week's last day. */
    boolean isRecent() {
        return hours.subList(hours.size() - 24, hours.size()).stream().anyMatch(cores -> !cores.isNaN());
    }

    /** Seconds of CPU time that all its pods used. */
    double cpuSeconds() {
        return hours.stream()
                .filter(cores -> !cores.isNaN())
                .mapToDouble(cores -> cores * 3600)
                .sum();
    }
}
