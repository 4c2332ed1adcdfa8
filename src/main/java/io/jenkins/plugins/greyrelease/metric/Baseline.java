package io.jenkins.plugins.greyrelease.metric;

/**
 * An earlier measurement of the old version in one cluster.
 *
 * @param all the number of requests, or of seconds of logs
 * @param bad how many of them count against the version
 * @param load see {@link ClusterTraffic#stableLoad}
 */
public record Baseline(long all, long bad, double load) {

    /** Parses the result of {@link #text}. */
    public static Baseline parse(String text) {
        String[] parts = text.split(" ");
        return new Baseline(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Double.parseDouble(parts[2]));
    }

    /** The stored form. */
    public String text() {
        return all + " " + bad + " " + load;
    }

    /**
     * An upper confidence bound of the true rate, from the Chernoff bound for a Poisson count. With a probability of
     * error of 0.005, 0 bad of 6,000 give 0.088 %, and 300 of 30,000 give 1.2 %.
     *
     * @param error the probability that the true rate is higher
     */
    double upperRate(double error) {
        double limit = -Math.log(error);
        double low = bad;
        double high = 2.0 * bad + 4 * limit;
        while (high - low > 1e-6 * high) {
            double mean = (low + high) / 2;
            if (mean - bad + (bad == 0 ? 0 : bad * Math.log(bad / mean)) < limit) {
                low = mean;
            } else {
                high = mean;
            }
        }
        return high / all;
    }
}
