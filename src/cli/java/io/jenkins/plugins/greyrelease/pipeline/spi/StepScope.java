package io.jenkins.plugins.greyrelease.pipeline.spi;

import io.jenkins.plugins.greyrelease.step.EnclosingBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What holds inside a block. Variables follow the rules of Jenkins' {@code hudson.EnvVars}: names ignore case and keep
 * their first spelling, and values are never expanded.
 *
 * @param agentVariables those of the agent, which every other variable overrides
 * @param changes to the environment, from the outermost block to the innermost
 * @param directory relative to the workspace, empty at its root
 * @param node the agent's name, if any
 * @param batch of the innermost release whose block this is
 * @param marks receives the results that steps give the build
 */
public record StepScope(
        Map<String, String> agentVariables,
        List<Change> changes,
        String directory,
        Optional<String> node,
        Optional<EnclosingBatch> batch,
        BuildMarks marks) {

    /** The top of a Jenkinsfile: no agent. */
    public static final StepScope TOP =
            new StepScope(Map.of(), List.of(), "", Optional.empty(), Optional.empty(), BuildMarks.TOP);

    /**
     * A change of one variable.
     *
     * @param name {@code X+ANY} puts the value in front of X's
     * @param value empty: the variable is removed
     */
    public record Change(String name, Optional<String> value) {

        private void applyTo(Map<String, String> all) {
            int plus = name.indexOf('+');
            if (value.isEmpty()) {
                all.remove(name);
            } else if (plus > 0) {
                all.merge(name.substring(0, plus), value.get(), (old, first) -> first + ":" + old);
            } else {
                all.put(name, value.get());
            }
        }
    }

    /** With more variables; an empty value removes its variable. */
    public StepScope with(Map<String, String> variables) {
        return with(variables, value -> false);
    }

    /** The same, but empty values that match {@code keep} are set. */
    public StepScope with(Map<String, String> variables, Predicate<String> keep) {
        List<Change> more = new ArrayList<>(changes);
        // Jenkins applies them in the order of a HashMap, which decides the order of several PATH+X entries.
        Map<String, String> ordered = new HashMap<>();
        ordered.putAll(variables);
        ordered.forEach((name, value) ->
                more.add(new Change(name, Optional.of(value).filter(text -> !text.isEmpty() || keep.test(text)))));
        return new StepScope(agentVariables, List.copyOf(more), directory, node, batch, marks);
    }

    /** The names of the variables that a block around this one has removed; the set ignores case. */
    public Set<String> removed() {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Change change : changes) {
            if (change.value().isEmpty()) {
                names.add(change.name());
            } else {
                names.remove(change.name());
            }
        }
        return names;
    }

    /** In another directory, relative to the workspace. */
    public StepScope in(String newDirectory) {
        return new StepScope(agentVariables, changes, newDirectory, node, batch, marks);
    }

    /** On an agent that has these variables. */
    public StepScope on(String newNode, Map<String, String> variables) {
        return new StepScope(Map.copyOf(variables), changes, "", Optional.of(newNode), batch, marks);
    }

    /** In the block of a release, for this batch. */
    public StepScope checking(EnclosingBatch newBatch) {
        return new StepScope(agentVariables, changes, directory, node, Optional.of(newBatch), marks.inCheck());
    }

    /** In a branch of {@code parallel}. */
    public StepScope inBranch() {
        return new StepScope(agentVariables, changes, directory, node, batch, marks.inBranch());
    }

    /**
     * The environment that results.
     *
     * @param base the build's own variables
     */
    public Map<String, String> environment(Map<String, String> base) {
        Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(agentVariables);
        all.putAll(base);
        changes.forEach(change -> change.applyTo(all));
        return all;
    }
}
