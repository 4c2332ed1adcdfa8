package io.jenkins.plugins.greyrelease.capacity;

/** The resource that limits an app: nodes filled with its pods would run out of this resource first. */
public enum AppKind {
    CPU("CPU"),
    MEMORY("memory"),
    DISK("I/O");

    /** The threshold in bytes of disk I/O per CPU second. CPU-bound work rarely reaches it. */
    private static final double DISK_BOUND = 20e6;
    /** In bytes of disk I/O per second, over all pods. A lower rate is negligible for a disk. */
    private static final double MIN_DISK_RATE = 1e6;

    private final String description;

    AppKind(String description) {
        this.description = description;
    }

    /** The display name, as used before "-bound". */
    public String describe() {
        return description;
    }

    /**
     * Classifies an app.
     *
     * <p>Example: a pod uses 500m and 1 GiB on nodes with 4 GiB per core. On a 4-core node, it takes an eighth of the
     * CPU and a sixteenth of the memory, so it is CPU-bound.
     *
     * @param pod the usage of one pod
     * @param cpuSeconds the CPU time of all pods during the period
     * @param disk the bytes of disk I/O of all pods during the period
     * @param seconds the length of the period
     * @param memoryPerCore the nodes' memory per core, in bytes
     */
    static AppKind of(Amounts pod, double cpuSeconds, double disk, double seconds, double memoryPerCore) {
        if (disk > MIN_DISK_RATE * seconds && disk > DISK_BOUND * cpuSeconds) {
            return DISK;
        }
        return pod.cpu() * memoryPerCore > pod.memory() ? CPU : MEMORY;
    }
}
