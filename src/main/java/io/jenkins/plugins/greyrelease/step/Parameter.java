package io.jenkins.plugins.greyrelease.step;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The declaration of a step's parameter. Forms, help files, the options of {@code grey run} and {@link ArgumentReader}
 * are all based on this declaration. The builder-style methods return copies, so that steps can share a declaration and
 * adapt it.
 *
 * @param name the name in a Jenkinsfile
 * @param label the label of the form field
 * @param help the help text, without the default
 * @param choices the options that a form offers, with the default first; empty for a text box
 * @param absent the behaviour if no argument is given
 * @param parser parses the argument and reports any problems with it; returns empty if there is no usable value
 * @param <V> the type of the parsed value
 */
public record Parameter<V>(
        String name,
        String label,
        String help,
        Type type,
        List<String> choices,
        Absent<V> absent,
        Function<Argument, Optional<V>> parser) {

    /**
     * The behaviour if no argument is given.
     *
     * @param description the default, as displayed in help and forms; may be empty
     * @param value the default, which is parsed like an argument
     * @param blank the result if there is neither a usable argument nor a default
     */
    record Absent<V>(boolean required, String description, Optional<Object> value, Optional<V> blank) {}

    private static <V> Parameter<V> of(
            String name, String label, Type type, V blank, Function<Argument, Optional<V>> parser) {
        Absent<V> absent = new Absent<>(false, "", Optional.empty(), Optional.of(blank));
        return new Parameter<>(name, label, "", type, List.of(), absent, parser);
    }

    /** A string parameter. An integer is accepted too, and is converted to a string. */
    public static Parameter<String> text(String name, String label) {
        return of(name, label, Type.TEXT, "", Argument::text);
    }

    /** A list of strings. A single string counts as a list of one. */
    public static Parameter<List<String>> texts(String name, String label) {
        return of(name, label, Type.TEXTS, List.of(), argument -> Optional.of(argument.texts()));
    }

    /** Like {@link #texts}, but forms and options do not split a value at commas, which a path can contain. */
    public static Parameter<List<String>> paths(String name, String label) {
        return of(name, label, Type.PATHS, List.of(), argument -> Optional.of(argument.texts()));
    }

    public static Parameter<Integer> integer(String name, String label, int min, int max) {
        return of(name, label, Type.INTEGER, min, argument -> argument.integer(min, max));
    }

    public static Parameter<Double> decimal(String name, String label, double min, double max) {
        return of(name, label, Type.TEXT, min, argument -> argument.decimal(min, max));
    }

    /** True or false; false by default. */
    public static Parameter<Boolean> flag(String name, String label) {
        return of(name, label, Type.BOOLEAN, false, Argument::flag).byDefault(false);
    }

    public static Parameter<Duration> duration(String name, String label) {
        return of(name, label, Type.DURATION, Duration.ZERO, Argument::duration);
    }

    /** A parameter that accepts a number of pods or a percentage, in the Kubernetes syntax. */
    public static Parameter<String> amount(String name, String label) {
        return of(name, label, Type.AMOUNT, "", Argument::amount);
    }

    public static Parameter<List<BatchSize>> batches(String name, String label) {
        return of(name, label, Type.BATCHES, List.of(), Argument::batches);
    }

    /** A label selector parameter. The default selector matches everything. */
    public static Parameter<LabelSelector> selector(String name, String label) {
        return of(name, label, Type.TEXT, Selector.EVERYTHING, Argument::selector);
    }

    /** Any plain value, such as a map. */
    public static Parameter<Object> any(String name, String label) {
        return of(name, label, Type.ANY, "", argument -> Optional.ofNullable(argument.value()));
    }

    /**
     * A parameter that accepts the name of one of these constants, ignoring case. The first constant is the default.
     */
    public static <E extends Enum<E>> Parameter<E> choice(String name, String label, List<E> allowed) {
        List<String> words = Argument.lowerCaseNames(allowed);
        Absent<E> absent = new Absent<>(false, words.get(0), Optional.of(words.get(0)), Optional.empty());
        return new Parameter<>(name, label, "", Type.TEXT, words, absent, argument -> argument.choice(allowed));
    }

    /** A parameter that accepts the name of any constant of an enum. The first constant is the default. */
    public static <E extends Enum<E>> Parameter<E> choice(String name, String label, Class<E> words) {
        return choice(name, label, List.of(words.getEnumConstants()));
    }

    public Parameter<V> help(String text) {
        return new Parameter<>(name, label, text, type, choices, absent, parser);
    }

    public Parameter<V> required() {
        return with(new Absent<>(true, "", Optional.empty(), absent.blank()), parser);
    }

    /** Sets the default. Pass the value in the form that a Jenkinsfile would use. */
    public Parameter<V> byDefault(Object value) {
        String shown = String.valueOf(value);
        if (value instanceof Duration duration) {
            shown = duration.isZero() ? "0" : Durations.shown(duration);
        } else if (value instanceof List<?> list) {
            shown = list.stream().map(String::valueOf).collect(Collectors.joining(", "));
        }
        return with(new Absent<>(false, shown, Optional.of(value), absent.blank()), parser);
    }

    /**
     * Describes the default in words, such as "all clusters that run the app". Use this method if the default cannot be
     * written as a value.
     */
    public Parameter<V> ifAbsent(String description) {
        return with(new Absent<>(false, description, Optional.empty(), absent.blank()), parser);
    }

    /** Replaces the parser. The new parser is always called, even if the argument was not given and has no default. */
    public <W> Parameter<W> parsedBy(Function<Argument, W> other) {
        return with(
                new Absent<>(absent.required(), absent.description(), absent.value(), Optional.empty()),
                other.andThen(Optional::of));
    }

    /** Rejects a value that does not match the pattern. */
    public Parameter<V> matching(Pattern form, String problem) {
        return check(value -> form.matcher(value.toString()).matches(), problem);
    }

    /** Rejects a value that is not valid. The problem is reported when the argument is read. */
    public Parameter<V> check(Predicate<V> valid, String problem) {
        return checked(valid, argument -> argument.bad(problem));
    }

    /**
     * Like {@link #check}, but this problem is listed last in the error, after type errors and conflicts between
     * arguments.
     */
    public Parameter<V> checkLast(Predicate<V> valid, String problem) {
        return checked(valid, argument -> argument.badLast(problem));
    }

    private Parameter<V> checked(Predicate<V> valid, Consumer<Argument> reject) {
        return with(absent, argument -> {
            Optional<V> value = parser.apply(argument);
            value.filter(valid.negate()).ifPresent(invalid -> reject.accept(argument));
            return value;
        });
    }

    private <W> Parameter<W> with(Absent<W> otherAbsent, Function<Argument, Optional<W>> otherParser) {
        return new Parameter<>(name, label, help, type, choices, otherAbsent, otherParser);
    }

    public boolean isRequired() {
        return absent.required();
    }

    /** Returns the default as displayed in help and forms, or an empty string if no default is displayed. */
    public String defaultDescription() {
        return absent.description();
    }

    /** Returns the help text of the form field, including the default. */
    public String helpWithDefault() {
        if (isRequired()) {
            return help + " Required, unless the job defines a default.";
        }
        return defaultDescription().isEmpty() ? help : help + " Default: " + defaultDescription() + ".";
    }

    /** The parsed argument, or the default if the argument is absent or unusable. */
    Optional<V> read(Argument argument) {
        Optional<V> given = argument.isGiven() || absent.value().isEmpty() ? parser.apply(argument) : Optional.empty();
        return given.or(() -> absent.value().map(argument::withValue).flatMap(parser));
    }
}
