package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Set;

/** Answers for effects that a rehearsal cannot carry out. */
@FunctionalInterface
public interface StepAnswers {

    /** Everything is assumed. */
    StepAnswers NONE = (step, text) -> StepAnswer.ASSUMED;

    /**
     * The answer for one call.
     *
     * @param step name of the step
     * @param text the command, or the arguments in short
     */
    StepAnswer find(String step, String text);

    /** Names of steps that answers are for: they are there, whether they are known or not. */
    default Set<String> steps() {
        return Set.of();
    }
}
