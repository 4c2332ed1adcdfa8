package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Arrays;
import java.util.Optional;

/** How a build stands, from good to bad, as Jenkins orders it. */
public enum BuildResult {
    SUCCESS,
    UNSTABLE,
    FAILURE,
    NOT_BUILT,
    ABORTED;

    /** The worse of both. */
    public BuildResult worse(BuildResult other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** The result of that name (upper case), if there is one. */
    public static Optional<BuildResult> named(String name) {
        return Arrays.stream(values()).filter(r -> r.name().equals(name)).findFirst();
    }

    /** As {@code Result.fromString} of Jenkins: in any case of letters, and a failure if it does not know the word. */
    public static BuildResult fromString(String word) {
        return Arrays.stream(values())
                .filter(result -> result.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(FAILURE);
    }
}
