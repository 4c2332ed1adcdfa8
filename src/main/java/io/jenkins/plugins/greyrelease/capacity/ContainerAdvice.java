package io.jenkins.plugins.greyrelease.capacity;

import io.jenkins.plugins.greyrelease.capacity.DeployedApp.Resources;
import java.util.Collection;
import java.util.function.ToDoubleFunction;

/**
 * What one container of an app should request, the same in all clusters.
 *
 * <p>CPU: what the busiest pod did not exceed in 95 % of its busiest day. Memory: the most that a pod had, and 15 %
 * more; of a container that was killed for too little memory nobody knows how much it would have had, so that it gets a
 * quarter more than its limit.
 *
 * @param limits that it needs beside; 0: they stay
 * @param sidecar whether it stands among the init containers
 * @param uneven whether clusters have different limits, so that no new one is right for all of them
 */
public record ContainerAdvice(
        String name, ResourceAdvice cpu, ResourceAdvice memory, Amounts limits, boolean sidecar, boolean uneven) {
    private static final double MORE_MEMORY = 1.15;
    private static final double MORE_THAN_LIMIT = 1.25;
    /** A rate of 0.8 cores may come as 0.80000000001. */
    private static final double NEARLY = 1 - 1e-6;

    private static final double LEAST_CPU = 0.01;
    static final double MEBIBYTE = 1L << 20;
    private static final double LEAST_MEMORY = 32 * MEBIBYTE;

    /**
     * @param had what it may have in each cluster
     * @param killedAt the highest memory limit under which it was killed; infinite if that is not known
     * @param guaranteed whether the pods have the QoS class Guaranteed in a cluster
     */
    static ContainerAdvice of(
            String name, Collection<Resources> had, ContainerUsage usage, double killedAt, boolean guaranteed) {
        // A limit that was raised after the kill must not be raised again by each run in the same week.
        double limit = Math.min(killedAt, most(had, each -> each.limits().memory()));
        double memory = usage.memory();
        boolean killed = usage.killed() > 0 && limit > 0;
        double needed = killed ? Math.max(memory, limit * MORE_THAN_LIMIT) : memory;
        ResourceAdvice cpu = ResourceAdvice.of(
                least(had, Amounts::cpu),
                most(had, each -> each.requests().cpu()),
                usage.cpu(),
                usage.cpu(),
                guaranteed && outgrowsWholeCores(had, usage)
                        ? Math.ceil(usage.cpu() * NEARLY)
                        : roundedUp(usage.cpu(), LEAST_CPU, LEAST_CPU));
        ResourceAdvice bytes = ResourceAdvice.of(
                least(had, Amounts::memory),
                most(had, each -> each.requests().memory()),
                memory,
                needed,
                roundedUp(Math.max(needed, memory * MORE_MEMORY), LEAST_MEMORY, MEBIBYTE));
        return new ContainerAdvice(
                name,
                cpu,
                bytes,
                new Amounts(raised(had, Amounts::cpu, cpu), raised(had, Amounts::memory, bytes)),
                had.stream().anyMatch(Resources::sidecar),
                had.stream().map(Resources::limits).distinct().count() > 1);
    }

    /** Only whole cores are assigned exclusively, so a larger request must be a whole number too. */
    private static boolean outgrowsWholeCores(Collection<Resources> had, ContainerUsage usage) {
        return had.stream().allMatch(each -> each.requests().cpu() % 1 == 0) && least(had, Amounts::cpu) < usage.cpu();
    }

    /** Whether a request would be below this limit, which equals the request now. */
    boolean fallsBelow(Amounts limit) {
        return cpu.changes() && cpu.advised() < limit.cpu() * NEARLY
                || memory.changes() && memory.advised() < limit.memory() * NEARLY;
    }

    private static double least(Collection<Resources> had, ToDoubleFunction<Amounts> which) {
        return had.stream()
                .mapToDouble(each -> which.applyAsDouble(each.requests()))
                .min()
                .orElse(0);
    }

    private static double most(Collection<Resources> had, ToDoubleFunction<Resources> which) {
        return had.stream().mapToDouble(which).max().orElse(0);
    }

    /** Kubernetes refuses a request above the limit. */
    private static double raised(Collection<Resources> had, ToDoubleFunction<Amounts> which, ResourceAdvice advice) {
        boolean tooLow = had.stream()
                .mapToDouble(each -> which.applyAsDouble(each.limits()))
                .anyMatch(limit -> limit > 0 && limit < advice.advised());
        return advice.changes() && tooLow ? advice.advised() : 0;
    }

    /** Whether anything should be changed. */
    public boolean changes() {
        return cpu.changes() || memory.changes();
    }

    /**
     * The next number of two digits, in multiples of the unit: 1,234 Mi are 1,300 Mi.
     *
     * @param least that it may be
     */
    static double roundedUp(double value, double least, double unit) {
        double units = Math.ceil(Math.max(value, least) / unit * NEARLY);
        double step = Math.pow(10, Math.max(0, Math.floor(Math.log10(units)) - 1));
        return Math.ceil(units / step) * step * unit;
    }
}
