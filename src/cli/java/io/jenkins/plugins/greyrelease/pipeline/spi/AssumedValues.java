package io.jenkins.plugins.greyrelease.pipeline.spi;

/** Tracks which values of a run come from answers that were assumed. */
public interface AssumedValues {

    /** Whether a value comes from an assumed answer. */
    boolean isAssumed(Object value);

    /** A string that was computed from a value; it counts as assumed if the value does. */
    String derive(Object value, String text);

    /** A value as a string, which counts as assumed if the value does. */
    default String text(Object value) {
        return derive(value, String.valueOf(value));
    }

    /**
     * Reports that a value has decided a condition, if the value is assumed.
     *
     * @return whether the condition holds; the opposite of {@code holds} if the pipeline would fail otherwise
     */
    boolean condition(Object value, boolean holds);
}
