package io.jenkins.plugins.greyrelease.pipeline.check;

import io.jenkins.plugins.greyrelease.runtime.ProcessNames;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.Collection;
import java.util.Optional;

/** Distinguishes a misspelled step from a step of another plugin, which a rehearsal assumes. */
public final class StepTypos {
    /** From this length on, a name that is two edits away from one of our steps is not plausibly another step. */
    private static final int LONG_NAME = 9;

    private StepTypos() {}

    /**
     * Returns the known name that was probably meant: one edit away, or two edits from a long name of this plugin's
     * steps.
     *
     * @param known steps, and names that the script declares
     */
    public static Optional<String> suggestion(String name, Collection<String> known) {
        if (known.contains(name)) {
            return Optional.empty();
        }
        return ProcessNames.misspelled(name, known).or(() -> ProcessNames.nearest(name, known)
                .filter(step -> StepCatalog.named(step).isPresent() && step.length() >= LONG_NAME)
                .filter(step -> ProcessNames.distance(name, step) <= 2));
    }
}
