package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The load on an app over virtual time: straight lines between points, flat before the first and after the last, and
 * steps that multiply everything from their moment on.
 *
 * <p>Immutable.
 */
public final class LoadTrace {
    private final NavigableMap<Long, Double> points;
    private final NavigableMap<Long, Double> factors;

    private LoadTrace(NavigableMap<Long, Double> points, NavigableMap<Long, Double> factors) {
        this.points = points;
        this.factors = factors;
    }

    /** The same load for ever; zero or more. */
    public static LoadTrace constant(double load) {
        return new LoadTrace(new TreeMap<>(Map.of(0L, load)), new TreeMap<>());
    }

    /**
     * Straight lines between these points.
     *
     * @param points at least one; loads of zero or more
     */
    public static LoadTrace of(Map<Duration, Double> points) {
        if (points.isEmpty()) {
            throw new IllegalArgumentException("a load needs at least one point");
        }
        NavigableMap<Long, Double> all = new TreeMap<>();
        points.forEach((at, load) -> all.put(at.toNanos(), load));
        return new LoadTrace(all, new TreeMap<>());
    }

    /** The same load, everything later by {@code delay}. */
    public LoadTrace after(Duration delay) {
        return new LoadTrace(later(points, delay), later(factors, delay));
    }

    private static NavigableMap<Long, Double> later(NavigableMap<Long, Double> points, Duration delay) {
        NavigableMap<Long, Double> moved = new TreeMap<>();
        points.forEach((at, load) -> moved.put(at + delay.toNanos(), load));
        return moved;
    }

    /** When the last point is. */
    public Duration length() {
        return Duration.ofNanos(points.lastKey());
    }

    /**
     * This load, multiplied by {@code factor} from {@code at} on, in place of an earlier factor: {@code x3} and later
     * {@code x1} is a spike.
     */
    public LoadTrace times(double factor, Duration at) {
        NavigableMap<Long, Double> more = new TreeMap<>(factors);
        more.put(at.toNanos(), factor);
        return new LoadTrace(points, more);
    }

    /** The load at this time since the beginning of the simulation. */
    public double at(Duration elapsed) {
        long now = elapsed.toNanos();
        Map.Entry<Long, Double> factor = factors.floorEntry(now);
        return interpolated(now) * (factor == null ? 1 : factor.getValue());
    }

    private double interpolated(long now) {
        Map.Entry<Long, Double> before = points.floorEntry(now);
        Map.Entry<Long, Double> after = points.ceilingEntry(now);
        if (before == null || after == null) {
            return (before == null ? points.firstEntry() : before).getValue();
        }
        if (before.getKey().equals(after.getKey())) {
            return before.getValue();
        }
        double way = (double) (now - before.getKey()) / (after.getKey() - before.getKey());
        return before.getValue() + way * (after.getValue() - before.getValue());
    }
}
