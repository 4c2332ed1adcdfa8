package io.jenkins.plugins.greyrelease.pipeline.spi;

/** Tracks which values of a run come from answers that were assumed. */
public interface AssumedValues {

    /** Whether a value comes from an assumed answer. */
    boolean isAssumed(Object value);

    /** A value as a string, which counts as assumed if the value does. */
    String text(Object value);

    /**
     * Reports that a value has decided a condition, if the value is assumed.
     *
     * @return whether the condition holds; the opposite of {@code holds} if the pipeline would fail otherwise
     */
    boolean condition(Object value, boolean holds);
}
