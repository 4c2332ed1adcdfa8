package io.jenkins.plugins.greyrelease.step.environment;

import io.jenkins.plugins.greyrelease.step.RefusedException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the reasons to reject a plan, and the notes for the log. */
final class PlanRemarks {

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    void problem(String text) {
        problems.add(text);
    }

    void note(String text) {
        notes.add(text);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    /** @throws RefusedException listing all problems */
    void throwIfRejected(String subject) {
        if (!problems.isEmpty()) {
            throw new RefusedException(
                    "cannot create " + subject + ". Nothing was changed:\n  " + String.join("\n  ", problems));
        }
    }
}
