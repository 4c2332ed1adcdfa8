package io.jenkins.plugins.greyrelease.plan;

import java.util.ArrayList;
import java.util.List;

/** Converts batch sizes to pod counts for a given total. */
final class BatchSizes {
    private BatchSizes() {}

    /**
     * Returns the number of pods that each batch adds, which never exceeds the remaining pods. A percentage refers to
     * the total and is rounded up. Completed batches keep their size, and the last batch takes the rest. If more pods
     * are desired after all batches have completed, they form an extra batch.
     *
     * <p>Example: {@code 1, 4, rest} of 10 is 1, 4, 5; of 3 it is 1, 2, 0. Five times 20 % of 3 is 1, 1, 1, 0, 0. With
     * {@code 1, 4, 5} of 10 and batch 1 completed, scaling to 20 gives 1, 4, 15, and scaling to 3 gives 1, 2, 0.
     *
     * @param done the sizes of the completed batches
     * @param remaining the pods that the completed batches have not covered, 0 or more
     * @param total the number of pods, 0 or more
     */
    static List<Integer> of(List<BatchSize> batches, List<Integer> done, int remaining, int total) {
        List<Integer> sizes = new ArrayList<>(done);
        int rest = remaining;
        for (int i = done.size(); i < batches.size(); i++) {
            boolean last = i == batches.size() - 1;
            int size = last ? rest : Math.min(rest, podCount(batches.get(i), total, rest));
            sizes.add(size);
            rest -= size;
        }
        if (rest > 0) {
            sizes.add(rest);
        }
        return sizes;
    }

    /** The number of pods that the batches do not cover; 0 if one batch is {@code rest}. */
    static int missing(List<BatchSize> batches, int total) {
        long covered =
                batches.stream().mapToLong(b -> podCount(b, total, total)).sum();
        return (int) Math.max(0, total - covered);
    }

    /**
     * The number of pods by which the batches exceed the total. An excess caused by rounding up is ignored.
     *
     * <p>Example: five times 20 % of 3 exceeds it by 0; {@code 1, 100%} of 3 exceeds it by 1.
     */
    static int excess(List<BatchSize> batches, int total) {
        long hundredths = 0;
        for (BatchSize batch : batches) {
            if (batch instanceof BatchSize.Pods pods) {
                hundredths += 100L * pods.count();
            } else if (batch instanceof BatchSize.Percent percent) {
                hundredths += (long) total * percent.percent();
            }
        }
        return (int) Math.min(Integer.MAX_VALUE, Math.max(0, (hundredths - 100L * total + 99) / 100));
    }

    private static int podCount(BatchSize batch, int total, int remaining) {
        if (batch instanceof BatchSize.Pods pods) {
            return pods.count();
        }
        if (batch instanceof BatchSize.Percent percent) {
            return (int) (((long) total * percent.percent() + 99) / 100);
        }
        return remaining;
    }
}
