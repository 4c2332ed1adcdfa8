package io.jenkins.plugins.greyrelease.step.catalog;

import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.plan.Problem;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.List;
import java.util.Map;

/** The arguments of any step that this version carries out, by the step's name. */
public final class StepArguments {
    private StepArguments() {}

    /**
     * The problems with a single argument, for a form.
     *
     * @param name one of the step's parameters
     * @param value as a Jenkinsfile would give it
     */
    public static List<String> problems(StepSpec step, String name, Object value) {
        try {
            StepCatalog.check(step, Map.of(name, value));
            return List.of();
        } catch (BadArgumentsException e) {
            // whether it goes together with others shows only where all of them are known
            return e.problemsAlone().stream()
                    .filter(problem -> problem.parameter().equals(name))
                    .map(Problem::text)
                    .toList();
        }
    }
}
