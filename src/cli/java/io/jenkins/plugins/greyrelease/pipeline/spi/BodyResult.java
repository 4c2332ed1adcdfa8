package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Optional;

/**
 * The result of one run of a block.
 *
 * @param value the value of the last statement; null after a failure
 * @param failure the exception that the block threw; an {@link Interruption} is an abort
 * @param tally the steps that the block ran, at any depth
 */
public record BodyResult(Object value, Optional<Throwable> failure, AssumptionTally tally) {

    /** Whether the block was aborted, as opposed to having failed. */
    public boolean aborted() {
        return failure.filter(Interruption.class::isInstance).isPresent();
    }
}
