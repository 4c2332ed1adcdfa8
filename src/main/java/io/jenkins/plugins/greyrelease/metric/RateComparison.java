package io.jenkins.plugins.greyrelease.metric;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A sequential test of whether the new version has a higher rate of bad responses than the old version. The test may be
 * evaluated any number of times: the false alarm rate applies to all evaluations together.
 *
 * <p>Both versions get requests from the same users in the same minutes. If their rates are equal, the probability that
 * a bad response comes from the new version equals that version's share of the requests. Each interval therefore gives
 * a likelihood ratio: how much more likely its bad responses are if the new version's rate is higher by some factor.
 * The product over the intervals, averaged over a few factors, is an e-process. With equal rates, the probability that
 * it ever reaches {@code 1 / falseAlarms} is at most {@code falseAlarms} (Ville's inequality; A. Ramdas et al.,
 * "Game-theoretic statistics and safe anytime-valid inference", Statistical Science 38, 2023).
 *
 * <p>Worked example: the new version gets half of the requests and returns all 10 bad responses. For the factor 3, this
 * is {@code (0.75 / 0.5)^10 = 57.7} times as likely as with equal rates.
 *
 * <p>A single interval cannot fail a version. When a dependency of both versions breaks, the pods that Prometheus
 * scraped last show the errors first, and the others catch up by the next reading. The ratio of an interval is
 * therefore capped. The cap only lowers the evidence, so the guarantee above still holds. Two intervals can be enough
 * to fail a version.
 *
 * <p>Clusters are compared separately and their ratios are multiplied. In a sum over clusters, a cluster with few
 * errors and many new pods would hide a worse version in another cluster.
 *
 * @param falseAlarms the probability that an equal version is judged worse; below 0.25
 * @param tolerance the factor, 1 or more, by which the new version's rate may be higher
 * @param logs for each of {@link #FACTORS}, the logarithm of the likelihood ratio so far
 * @param highest the highest evidence against the new version at any evaluation so far
 * @param intervals how many intervals were compared
 * @param sinceSuspicion the new version's requests since the last interval that would have failed it without the cap;
 *     infinite if there was no such interval
 */
public record RateComparison(
        double falseAlarms, double tolerance, List<Double> logs, double highest, int intervals, double sinceSuspicion) {
    /** The alternative hypotheses: factors by which the new version's rate exceeds the tolerated rate. */
    static final List<Double> FACTORS = List.of(1.25, 1.5, 2.0, 3.0, 5.0, 10.0, 30.0, 100.0);

    public RateComparison {
        logs = List.copyOf(logs);
    }

    /** The counts of one cluster in one interval. */
    sealed interface Sample {
        /** The requests of the new version. */
        long canary();

        /**
         * The log likelihood ratio between two hypotheses: the new rate is {@code worse} times the old rate, or
         * {@code equal} times the old rate.
         */
        double logRatio(double equal, double worse);

        /**
         * Both versions over the same time; each has requests.
         *
         * @param allowance see {@link ClusterTraffic#allowance}
         */
        record Concurrent(VersionCounts counts, double allowance) implements Sample {
            @Override
            public long canary() {
                return counts.canary();
            }

            @Override
            public double logRatio(double equal, double worse) {
                return counts.canaryBad() * Math.log(share(worse) / share(equal))
                        + counts.stableBad() * Math.log((1 - share(worse)) / (1 - share(equal)));
            }

            /** The new version's share of all bad requests if its rate is this many times the old one's. */
            private double share(double factor) {
                double weighted = factor * allowance * counts.canary();
                return weighted / (weighted + counts.stable());
            }
        }

        /** The new version alone, as a Poisson count. The old version's rate is at most {@code rate}. */
        record KnownRate(long canary, long bad, double rate) implements Sample {
            @Override
            public double logRatio(double equal, double worse) {
                return bad * Math.log(worse / equal) - canary * rate * (worse - equal);
            }
        }
    }

    /** Creates a test without samples. */
    public static RateComparison of(double falseAlarms, double tolerance) {
        return new RateComparison(
                falseAlarms, tolerance, Collections.nCopies(FACTORS.size(), 0.0), 1, 0, Double.POSITIVE_INFINITY);
    }

    /** The test after one more interval, which has a sample for each cluster with requests. */
    RateComparison with(List<Sample> samples) {
        if (samples.isEmpty()) {
            return this;
        }
        double limit = Math.log(2 / Math.sqrt(falseAlarms));
        List<Double> next = new ArrayList<>();
        double evidence = 0;
        double unlimited = 0;
        for (int i = 0; i < FACTORS.size(); i++) {
            double worse = tolerance * FACTORS.get(i);
            double ratio = samples.stream()
                    .mapToDouble(sample -> sample.logRatio(tolerance, worse))
                    .sum();
            next.add(logs.get(i) + Math.min(limit, ratio));
            evidence += Math.exp(next.get(i)) / FACTORS.size();
            unlimited += Math.exp(logs.get(i) + ratio) / FACTORS.size();
        }
        double since = unlimited >= 1 / falseAlarms
                ? 0
                : sinceSuspicion + samples.stream().mapToLong(Sample::canary).sum();
        return new RateComparison(falseAlarms, tolerance, next, Math.max(highest, evidence), intervals + 1, since);
    }

    /**
     * Whether "not worse" is a conclusive result. One interval can never fail a version, so it cannot pass one either.
     * For the same reason, a suspicious interval must be followed by {@code minimum} further requests.
     */
    boolean isSettled(long minimum) {
        return intervals >= 2 && sinceSuspicion >= minimum;
    }

    public boolean isWorse() {
        return highest >= 1 / falseAlarms;
    }
}
