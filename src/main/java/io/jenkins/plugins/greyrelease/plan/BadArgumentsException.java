package io.jenkins.plugins.greyrelease.plan;

import java.util.List;

/** Thrown when arguments are rejected before anything has changed. The message lists every problem. */
public final class BadArgumentsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Problem> problems;
    private final transient List<Problem> misplaced;

    /**
     * @param what the step or command that received the arguments
     * @param problems at least one
     */
    public BadArgumentsException(String what, List<String> problems) {
        this(what, problems.stream().map(Problem::of).toList(), List.of());
    }

    /** @param misplaced those of the problems that {@link Problems#misplaced} noted */
    BadArgumentsException(String what, List<Problem> problems, List<Problem> misplaced) {
        super(
                problems.size() == 1
                        ? what + ": " + problems.get(0).text()
                        : what + ": " + problems.size() + " problems\n  - "
                                + String.join("\n  - ", Problem.texts(problems)));
        this.problems = List.copyOf(problems);
        this.misplaced = List.copyOf(misplaced);
    }

    /** The individual problems. */
    public List<String> problems() {
        return Problem.texts(problems);
    }

    /** Each problem with its parameter and value. */
    public List<Problem> details() {
        return problems;
    }

    /** Without the problems that arguments have only together with others. */
    public List<Problem> problemsAlone() {
        return problems.stream().filter(each -> !misplaced.contains(each)).toList();
    }
}
