package io.jenkins.plugins.greyrelease.manifest.dump;

/**
 * The storage that the hook of one container may use.
 *
 * @param mebibytes the maximum size of one dump
 * @param keep the maximum number of dumps
 */
public record DumpLimits(int mebibytes, int keep) {
    /** The script keeps 16 KiB of the dump command's errors, and adds a few lines. */
    private static final long LOG_BYTES = 20 << 10;

    /** The maximum size of all dumps and their logs. */
    public long bytes() {
        return keep * (((long) mebibytes << 20) + LOG_BYTES);
    }
}
