package io.jenkins.plugins.greyrelease.jenkins.step;

import io.jenkins.plugins.greyrelease.jenkins.release.InterruptionCauses;
import java.util.Objects;
import jenkins.model.CauseOfInterruption;
import org.jenkinsci.plugins.workflow.steps.FlowInterruptedException;

/** The reason when our own code stops a step or its block. */
final class Interrupted extends CauseOfInterruption {
    private static final long serialVersionUID = 1L;

    private final String why;

    Interrupted(String why) {
        this.why = why;
    }

    @Override
    public String getShortDescription() {
        return why;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Interrupted interrupted && interrupted.why.equals(why);
    }

    @Override
    public int hashCode() {
        return Objects.hash(why);
    }

    /** Who or what interrupted, for a text after "stopped by". */
    static String words(Throwable cause) {
        return cause instanceof FlowInterruptedException interrupted
                ? InterruptionCauses.words(interrupted.getCauses(), message(cause))
                : message(cause);
    }

    /** The same as a whole sentence. */
    static String sentence(Throwable cause) {
        return cause instanceof FlowInterruptedException interrupted
                ? InterruptionCauses.sentence(interrupted.getCauses(), message(cause))
                : message(cause);
    }

    private static String message(Throwable cause) {
        return cause.getMessage() == null ? "an interruption" : cause.getMessage();
    }
}
