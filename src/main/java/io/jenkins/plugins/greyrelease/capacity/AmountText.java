package io.jenkins.plugins.greyrelease.capacity;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats CPU and memory, both for display and as Kubernetes quantities. */
public final class AmountText {
    private static final double MEBIBYTE = 1L << 20;
    private static final int GIBIBYTE = 1024;

    private AmountText() {}

    /** Formats cores as {@code 800m} or {@code 2}, rounded up to whole millicores, or {@code -} for zero. */
    public static String cpu(double cores) {
        long millis = (long) Math.ceil(cores * 1000 - 1e-6);
        if (millis == 0) {
            return "-";
        }
        return millis % 1000 == 0 ? Long.toString(millis / 1000) : millis + "m";
    }

    /** Formats bytes as {@code 810Mi} or {@code 2Gi}, rounded up to whole mebibytes, or {@code -} for zero. */
    public static String memory(double bytes) {
        long mebibytes = (long) Math.ceil(bytes / MEBIBYTE - 1e-6);
        if (mebibytes == 0) {
            return "-";
        }
        return mebibytes % GIBIBYTE == 0 ? mebibytes / GIBIBYTE + "Gi" : mebibytes + "Mi";
    }

    /** Returns text such as {@code 12.4 cores and 34 GiB}. */
    public static String both(Amounts amounts) {
        return cores(amounts.cpu()) + " cores and " + gibibytes(amounts.memory()) + " GiB";
    }

    /** Returns a number such as {@code 12.4}. */
    public static String cores(double cores) {
        return decimal(cores, 1);
    }

    /** Returns a number such as {@code 34}. */
    public static String gibibytes(double bytes) {
        return decimal(bytes / MEBIBYTE / GIBIBYTE, 1);
    }

    /** Returns text such as {@code CPU 1.83, memory 0.9}, or an empty string if unknown. */
    public static String factors(Amounts factors) {
        return factors.cpu() == 0 && factors.memory() == 0
                ? ""
                : "CPU " + decimal(factors.cpu(), 2) + ", memory " + decimal(factors.memory(), 2);
    }

    /** Returns text such as {@code CPU 69 %, memory 9 %}, or an empty string if unknown. */
    public static String percents(Amounts fractions) {
        return fractions.cpu() == 0 && fractions.memory() == 0
                ? ""
                : "CPU " + decimal(100 * fractions.cpu(), 0) + " %, memory " + decimal(100 * fractions.memory(), 0)
                        + " %";
    }

    private static String decimal(double value, int places) {
        BigDecimal rounded =
                BigDecimal.valueOf(value).setScale(places, RoundingMode.HALF_UP).stripTrailingZeros();
        return rounded.signum() == 0 ? "0" : rounded.toPlainString();
    }
}
