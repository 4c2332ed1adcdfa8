package io.jenkins.plugins.greyrelease.release;

/**
 * A share of the requests that a check asks for.
 *
 * @param cluster one of the clusters of that check
 * @param batch the batch of that check
 * @param share tenths of a percent
 * @param allowDecrease whether it also applies if it is below the share of a cluster's last batch
 */
public record TrafficShift(String cluster, int batch, int share, boolean allowDecrease) {
    /**
     * Whether applying it in a cluster's last batch would send users back to the old version by accident. The block
     * runs for every batch, so a share that is a step up in the first batch is a step down in the last. A share of 0 is
     * never a step up, so it is always meant.
     *
     * @param current the share that the new version has now
     * @param ofBatch the share that the last batch has without any shift
     */
    public boolean isAccidentalDecrease(int current, int ofBatch) {
        return !allowDecrease && share > 0 && share < Math.min(current, ofBatch);
    }
}
