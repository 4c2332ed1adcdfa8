package io.jenkins.plugins.greyrelease.release;

/**
 * A request from a check to change the new version's traffic share.
 *
 * @param cluster one of the clusters that are being checked
 * @param batch the batch of that check
 * @param share the share in tenths of a percent
 * @param allowDecrease whether to apply the share in a cluster's last batch even if it lowers the new version's traffic
 */
public record TrafficShift(String cluster, int batch, int share, boolean allowDecrease) {
    /**
     * Whether applying this shift in a cluster's last batch would send users back to the old version by accident. The
     * same check code runs for every batch, so a share that increases traffic in the first batch can decrease it in the
     * last batch. A share of 0 can never be meant as an increase, so it always counts as intentional.
     *
     * @param current the new version's current share
     * @param ofBatch the share of the last batch without any shift
     */
    public boolean isAccidentalDecrease(int current, int ofBatch) {
        return !allowDecrease && share > 0 && share < Math.min(current, ofBatch);
    }

    /** Returns a copy for a member of a release group, whose own batch can have another number. */
    public TrafficShift in(int otherBatch) {
        return new TrafficShift(cluster, otherBatch, share, allowDecrease);
    }
}
