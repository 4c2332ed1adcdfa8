package io.jenkins.plugins.greyrelease.release;

/**
 * A traffic share requested by a check.
 *
 * @param cluster one of the clusters of that check
 * @param batch the batch of that check
 * @param share tenths of a percent
 * @param allowDecrease whether the share applies even if it is below that of a cluster's last batch
 */
public record TrafficShift(String cluster, int batch, int share, boolean allowDecrease) {
    /**
     * Whether applying this shift in a cluster's last batch would send users back to the old version by accident. The
     * block runs for every batch, so a share that is a step up in the first batch is a step down in the last. A share
     * of 0 is never a step up, so it is always intentional.
     *
     * @param current the new version's current share
     * @param ofBatch the share of the last batch without any shift
     */
    public boolean isAccidentalDecrease(int current, int ofBatch) {
        return !allowDecrease && share > 0 && share < Math.min(current, ofBatch);
    }
}
