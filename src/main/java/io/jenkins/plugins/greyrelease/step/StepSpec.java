package io.jenkins.plugins.greyrelease.step;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The declaration of a step, which is used to validate arguments and to generate forms and help.
 *
 * @param name the name in a Jenkinsfile
 * @param title a short description, such as {@code release an app in batches}
 * @param help a description in one sentence
 * @param parameters the parameters, in the order in which they are documented
 * @param first the optional parameters that are displayed outside the advanced section of a form
 * @param sole the parameter that receives a single unnamed argument
 */
public record StepSpec(
        String name,
        String title,
        String help,
        List<Parameter<?>> parameters,
        List<Parameter<?>> first,
        Optional<String> sole,
        Block block) {

    /** Whether a call of the step takes a block. */
    public enum Block {
        NONE,
        OPTIONAL,
        REQUIRED
    }

    /** Creates a minimal declaration. Add the details with the builder-style methods, which return copies. */
    public static StepSpec of(String name, String title) {
        return new StepSpec(name, title, "", List.of(), List.of(), Optional.empty(), Block.NONE);
    }

    public StepSpec help(String text) {
        return new StepSpec(name, title, text, parameters, first, sole, block);
    }

    public StepSpec parameters(Parameter<?>... all) {
        return new StepSpec(name, title, help, List.of(all), first, sole, block);
    }

    public StepSpec first(Parameter<?>... common) {
        return new StepSpec(name, title, help, parameters, List.of(common), sole, block);
    }

    public StepSpec sole(Parameter<?> unnamed) {
        return new StepSpec(name, title, help, parameters, first, Optional.of(unnamed.name()), block);
    }

    public StepSpec block(Block use) {
        return new StepSpec(name, title, help, parameters, first, sole, use);
    }

    public boolean takesBlock() {
        return block != Block.NONE;
    }

    public boolean needsBlock() {
        return block == Block.REQUIRED;
    }

    /** Whether the step runs without its block if the call sets {@code noCheck}. */
    private boolean offersNoCheck() {
        return parameters.contains(CommonParameters.NO_CHECK);
    }

    /** Returns an error message if a call lacks a required block, or has a block although it sets {@code noCheck}. */
    public Optional<String> blockError(Map<String, Object> arguments, boolean hasBlock) {
        boolean isUnchecked = offersNoCheck() && new ArgumentReader(this, arguments).get(CommonParameters.NO_CHECK);
        if (isUnchecked && hasBlock) {
            return Optional.of(
                    name
                            + ": the block would never run, because 'noCheck' is set. Remove the block or 'noCheck'. Nothing was changed");
        }
        return needsBlock() && !hasBlock && !isUnchecked
                ? Optional.of(name + " requires a block. Add a block (it can be empty) after the arguments: " + name
                        + "(…) { }."
                        + (offersNoCheck() ? " To release without a check, set noCheck: true instead." : "")
                        + " Nothing was changed")
                : Optional.empty();
    }

    /** Whether the parameter is displayed outside the advanced section of a form. */
    public boolean isFirst(Parameter<?> parameter) {
        return parameter.isRequired() || first.contains(parameter);
    }

    /** Returns an error message if the step was called with a block that would never run with the given arguments. */
    public Optional<String> unusedBlockError(boolean hasBlock, StepTask task) {
        return hasBlock && block == Block.OPTIONAL && !task.usesBlock()
                ? Optional.of(name + ": the block would never run with these arguments. Remove the block")
                : Optional.empty();
    }

    /** Whether the step accepts a single unnamed argument and that argument is optional. */
    public boolean hasOptionalSole() {
        return parameters.stream().anyMatch(each -> !each.isRequired() && sole.equals(Optional.of(each.name())));
    }

    /** The parameters' names, in order. */
    public List<String> names() {
        return parameters.stream().map(Parameter::name).toList();
    }

    /** The type of a parameter's value. */
    public enum Type {
        TEXT("a string"),
        INTEGER("an integer"),
        BOOLEAN("true or false"),
        DURATION("a duration"),
        /** A count or a percentage. */
        AMOUNT("a number or a percentage"),
        /** A string or a list of strings. */
        TEXTS("a list of strings"),
        PATHS("a string or a list of strings"),
        /** A list of counts, percentages and {@code 'rest'}. */
        BATCHES("a list of batch sizes"),
        /** A map or a string. Each parameter decides which of them it accepts. */
        ANY("a map or a string (see the description)");

        private final String description;

        Type(String description) {
            this.description = description;
        }

        /** Returns the name of the type as used in messages, such as "an integer". */
        public String describe() {
            return description;
        }
    }
}
