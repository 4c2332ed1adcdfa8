package io.jenkins.plugins.greyrelease.step;

import java.util.List;
import java.util.Optional;

/**
 * A step's name and parameters. Arguments are checked against it, and the documentation is generated from it.
 *
 * @param name as a Jenkinsfile has it
 * @param help one sentence
 * @param sole the parameter for a single unnamed argument
 * @param parameters in the order they are documented
 * @param takesBlock whether a block may follow
 * @param needsBlock whether it must
 */
public record StepSpec(
        String name,
        String help,
        Optional<String> sole,
        List<Parameter> parameters,
        boolean takesBlock,
        boolean needsBlock) {

    public StepSpec {
        parameters = List.copyOf(parameters);
    }

    /** @param block whether a block must follow; if not, none may */
    public StepSpec(String name, String help, Optional<String> sole, List<Parameter> parameters, boolean block) {
        this(name, help, sole, parameters, block, block);
    }

    /** Why a block that is there is of no use; empty: it is. */
    public Optional<String> idleBlock(boolean hasBlock, StepTask task) {
        return hasBlock && takesBlock && !needsBlock && !task.usesBlock()
                ? Optional.of(name + ": with these arguments its block is of no use; take it out")
                : Optional.empty();
    }

    /** Whether the parameter for a single unnamed argument may also be left out. */
    public boolean hasOptionalSole() {
        return parameters.stream().anyMatch(each -> !each.required() && sole.equals(Optional.of(each.name())));
    }

    /** The parameters' names, in order. */
    public List<String> names() {
        return parameters.stream().map(Parameter::name).toList();
    }

    /**
     * One parameter.
     *
     * @param name as a Jenkinsfile has it
     * @param type what it takes
     * @param required whether it must be given
     * @param otherwise the default, in words or as a value; empty for a required one
     * @param choices the allowed words, the default first; empty: other values are allowed
     * @param help one sentence
     */
    public record Parameter(
            String name, Type type, boolean required, String otherwise, List<String> choices, String help) {
        public Parameter {
            choices = List.copyOf(choices);
        }

        /** A required parameter. */
        public static Parameter required(String name, Type type, String help) {
            return new Parameter(name, type, true, "", List.of(), help);
        }

        /** An optional parameter. */
        public static Parameter optional(String name, Type type, String otherwise, String help) {
            return new Parameter(name, type, false, otherwise, List.of(), help);
        }

        /** A choice of words, of which the first is the default. */
        public static Parameter choice(String name, List<String> choices, String help) {
            return new Parameter(name, Type.TEXT, false, choices.get(0), choices, help);
        }
    }

    /** The type of a parameter's value. */
    public enum Type {
        TEXT("text"),
        INTEGER("a whole number"),
        BOOLEAN("true or false"),
        DURATION("a duration"),
        /** A count or a percentage. */
        AMOUNT("a number or a percentage"),
        /** Text or a list of it. */
        TEXTS("a list of texts"),
        /** A list of counts, percentages and {@code 'rest'}. */
        BATCHES("a list of batch sizes"),
        /** Anything, such as a map. */
        ANY("any value");

        private final String words;

        Type(String words) {
            this.words = words;
        }

        /** The type with an article, for messages. */
        public String words() {
            return words;
        }
    }
}
