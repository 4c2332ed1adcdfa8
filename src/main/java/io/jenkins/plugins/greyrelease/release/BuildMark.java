package io.jenkins.plugins.greyrelease.release;

import java.io.Serializable;
import java.util.Optional;

/**
 * A result that a check has given the build without throwing an exception, as {@code catchError} and {@code junit} do.
 *
 * @param result such as {@code UNSTABLE}
 * @param source the name of the step, or {@link #SCRIPT}
 */
public record BuildMark(String result, String source) implements Serializable {
    /** The source of a result that no step accounts for, such as an assignment to {@code currentBuild.result}. */
    public static final String SCRIPT = "the block";

    /** For example {@code junit marked the build as UNSTABLE}. */
    public String describe() {
        return source + " marked the build as " + result;
    }

    /**
     * For voters in the same check.
     *
     * @param release empty after a restart, until it has resumed
     */
    public String warning(Optional<Release> release) {
        return "warning: " + describe() + " in this check"
                + release.map(known -> known.failsOnUnstable()
                                ? ", so the check fails even if you approve"
                                : "; if you approve, the release continues")
                        .orElse("");
    }
}
