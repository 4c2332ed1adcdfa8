package io.jenkins.plugins.greyrelease.capacity;

/**
 * Compares a CPU or memory request with the actual usage.
 *
 * @param requested the highest request in any cluster; 0 if unset
 * @param used the measured usage
 * @param advised the recommended request, rounded up
 * @param size the classification of the current request
 */
public record ResourceAdvice(double requested, double used, double advised, Size size) {
    /**
     * A request up to this factor above the advice is accepted, because a smaller saving does not justify a release.
     */
    private static final double ENOUGH = 1.25;

    /** The classification of a request. */
    public enum Size {
        NONE("no request"),
        TOO_SMALL("too small"),
        FITS("fits"),
        TOO_LARGE("too large");

        private final String words;

        Size(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    /**
     * Classifies a request.
     *
     * <p>Example: 600 Mi of memory was used and 690 Mi is advised. Then 512 Mi is too small, 800 Mi fits, and 2 Gi is
     * too large.
     *
     * @param least the smallest request in any cluster
     * @param most the largest request in any cluster
     * @param needed equal to {@code used}, or higher if the container ran out of the resource
     */
    static ResourceAdvice of(double least, double most, double used, double needed, double advised) {
        Size size;
        if (least == 0) {
            size = Size.NONE;
        } else if (least < needed) {
            size = Size.TOO_SMALL;
        } else {
            size = most > advised * ENOUGH ? Size.TOO_LARGE : Size.FITS;
        }
        return new ResourceAdvice(most, used, advised, size);
    }

    /** Whether a different request is advised. */
    public boolean changes() {
        return size != Size.FITS;
    }
}
