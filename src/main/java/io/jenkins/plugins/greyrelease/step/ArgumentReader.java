package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.plan.Problem;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the arguments that were passed to a step, one at a time. Problems are collected, so that one error reports them
 * all. A null argument counts as not given.
 */
public final class ArgumentReader {
    /**
     * The maximum length of an argument, which is roughly the maximum size of a Kubernetes object. Arguments need a
     * limit because they are copied into logs, build records and Kubernetes objects.
     */
    private static final int MAX_LENGTH = 1 << 20;

    private final StepSpec spec;
    private final Map<String, Object> given = new HashMap<>();
    private final Problems problems = new Problems();
    private final Problems deferredProblems = new Problems();

    /**
     * Creates a reader, and records a problem for each unknown name, each missing argument and each value that is not
     * plain data.
     */
    public ArgumentReader(StepSpec spec, Map<String, Object> given) {
        this.spec = spec;
        given.forEach((name, value) -> this.given.put(name, PipelineValues.of(value)));
        given.keySet().stream().filter(n -> !spec.names().contains(n)).forEach(this::unknown);
        spec.parameters().stream()
                .filter(p -> p.isRequired() && !has(p))
                .forEach(p -> problem(p, "is required. Specify " + p.type().describe()));
        spec.names().forEach(this::rejectIfUnusable);
    }

    private void rejectIfUnusable(String name) {
        if (given.get(name) instanceof PipelineValues.Refused refused) {
            problems.bad(name, null, refused.problem());
            given.remove(name);
        } else if (String.valueOf(given.get(name)).length() > MAX_LENGTH) {
            problems.bad(name, null, "is too long. The limit is " + MAX_LENGTH + " characters");
            given.remove(name);
        }
    }

    private void unknown(String name) {
        problems.add("unknown parameter '" + name + "'" + NameSuggestions.hint(name, spec.names())
                + ". Valid parameters: " + String.join(", ", spec.names()));
    }

    private Argument argument(Parameter<?> parameter) {
        return new Argument(parameter.name(), value(parameter), problems, deferredProblems);
    }

    /**
     * Returns the parsed argument or the parameter's default, or empty if there is neither. Any problems with the
     * argument are recorded.
     */
    public <V> Optional<V> find(Parameter<V> parameter) {
        return parameter.read(argument(parameter));
    }

    /**
     * Like {@link #find}, but if the argument was not given and has no default, returns a blank value such as an empty
     * string.
     */
    public <V> V get(Parameter<V> parameter) {
        return find(parameter).or(parameter.absent()::blank).orElseThrow();
    }

    /** Whether the argument was given, even if its value is invalid. */
    public boolean has(Parameter<?> parameter) {
        return argument(parameter).isGiven();
    }

    /** An argument as a plain value; null if it was not given. */
    public Object value(Parameter<?> parameter) {
        return given.get(parameter.name());
    }

    /** Records a problem that concerns a single argument. */
    public void bad(Parameter<?> parameter, String allowed, Parameter<?>... mentioned) {
        problems.add(describe(parameter, value(parameter), allowed, mentioned));
    }

    /** Adds a problem for an argument that is valid on its own but conflicts with other arguments. */
    public void misplaced(Parameter<?> parameter, String allowed, Parameter<?>... mentioned) {
        problems.misplaced(describe(parameter, value(parameter), allowed, mentioned));
    }

    /** Adds a conflict between arguments, described by a complete sentence. */
    public void misplaced(String sentence) {
        problems.misplaced(Problem.of(sentence));
    }

    /**
     * Like {@link #bad}, but does not show the value. {@code text} has a placeholder for each parameter in
     * {@code mentioned}.
     */
    public void problem(Parameter<?> parameter, String text, Parameter<?>... mentioned) {
        problems.add(describe(parameter, null, text, mentioned));
    }

    private static Problem describe(Parameter<?> parameter, Object value, String text, Parameter<?>... mentioned) {
        return new Problem(
                parameter.name(),
                value,
                text,
                Stream.of(mentioned).map(Parameter::name).toList());
    }

    /** Records a problem that concerns a combination of arguments. */
    public void problem(String sentence) {
        problems.add(sentence);
    }

    /**
     * Throws if any problem was recorded.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with all problems
     */
    public void end() {
        problems.addAll(deferredProblems);
        problems.throwIfAny(spec.name());
    }

    /** Whether the step declares exactly this parameter. Two steps can declare the same name with different types. */
    public boolean accepts(Parameter<?> parameter) {
        return spec.parameters().contains(parameter);
    }
}
