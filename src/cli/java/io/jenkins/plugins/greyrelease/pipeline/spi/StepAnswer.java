package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.time.Duration;

/**
 * The result that replaces an external effect.
 *
 * @param exitCode the command's exit code; anything but 0 is a failure
 * @param output the command's output
 * @param duration the duration in virtual time, zero or more
 * @param value the return value of a step other than a command; may be null
 * @param source the origin of the answer, such as {@code rehearsal.yaml: answers[2]}, or {@code assumed}
 * @param assumed whether this is a default instead of a configured answer
 */
public record StepAnswer(int exitCode, String output, Duration duration, Object value, String source, boolean assumed) {

    /** The default answer: immediate success without output. */
    public static final StepAnswer ASSUMED = new StepAnswer(0, "", Duration.ZERO, null, "assumed", true);
}
