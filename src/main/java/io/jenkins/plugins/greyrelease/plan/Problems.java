package io.jenkins.plugins.greyrelease.plan;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import java.util.ArrayList;
import java.util.List;

/** Collects everything that is wrong with a set of arguments, so that it is said once and whole. Not thread-safe. */
public final class Problems {
    private final List<Problem> found = new ArrayList<>();
    private final List<Problem> misplaced = new ArrayList<>();

    /**
     * Notes a bad argument.
     *
     * @param parameter its name, as the user writes it
     * @param value what was given; null: the default is wrong together with others
     * @param allowed what would be right
     */
    public void bad(String parameter, @CheckForNull Object value, String allowed) {
        add(new Problem(parameter, value, allowed, List.of()));
    }

    /** As {@link #bad}, for an argument that is right by itself but not together with the others. */
    public void misplaced(Problem problem) {
        add(problem);
        misplaced.add(problem);
    }

    /** Adds a problem. */
    public void add(Problem problem) {
        found.add(problem);
    }

    /** Adds the problems of another collector. */
    public void addAll(Problems others) {
        found.addAll(others.found);
    }

    /** Notes anything else that is wrong, in a whole sentence. */
    public void add(String problem) {
        add(Problem.of(problem));
    }

    /** What was noted so far, in order. */
    public List<String> found() {
        return Problem.texts(found);
    }

    /** Whether nothing is wrong. */
    public boolean none() {
        return found.isEmpty();
    }

    /**
     * Speaks, if there is anything to say.
     *
     * @param what whose arguments they are, such as {@code canaryBatch}
     * @throws BadArgumentsException with all problems
     */
    public void throwIfAny(String what) {
        if (!found.isEmpty()) {
            throw new BadArgumentsException(what, found, misplaced);
        }
    }
}
