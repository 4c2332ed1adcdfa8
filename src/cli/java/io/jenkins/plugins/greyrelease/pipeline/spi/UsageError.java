package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An invalid Jenkinsfile: an unknown step or parameter, a value of the wrong type, or a syntax error. As in Jenkins,
 * this is an {@code Error}, so that {@code catch (Exception e)} and {@code catchError} do not hide it. The message
 * includes the position.
 */
public final class UsageError extends Error {

    private final transient Position position;

    /** @param problem one sentence that states what is wrong and what is allowed */
    public UsageError(Position position, String problem) {
        super(position + ": " + problem);
        this.position = position;
    }

    private UsageError(Position position, List<UsageError> all) {
        super(all.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")));
        this.position = position;
    }

    /** Combines several errors into one, with one line each, sorted by position. */
    public static UsageError all(List<UsageError> errors) {
        List<UsageError> sorted = errors.stream()
                .sorted(Comparator.comparingInt((UsageError e) -> e.position.line())
                        .thenComparingInt(e -> e.position.column()))
                .toList();
        return new UsageError(sorted.get(0).position, sorted);
    }

    /** The position of the first error. */
    public Position position() {
        return position;
    }
}
