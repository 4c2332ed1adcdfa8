package io.jenkins.plugins.greyrelease.jenkins.form;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import io.jenkins.plugins.greyrelease.step.catalog.StepArguments;
import io.jenkins.plugins.greyrelease.step.dump.DumpOnFailureArgs;
import io.jenkins.plugins.greyrelease.step.pod.PodExecArgs;
import io.jenkins.plugins.greyrelease.step.release.ArgumentKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between form input and Jenkinsfile argument values. */
final class FormValues {
    /**
     * Matches a command that was entered as a comma-separated list. A program name never contains a comma, so a comma
     * after the first word shows that the text is such a list.
     */
    private static final Pattern LISTED_COMMAND = Pattern.compile("[\\w./-]+\\s*,.*");

    /** Matches quoted text, a single character, or the spaces between two words. */
    private static final Pattern WORD_PART = Pattern.compile("'([^']*)'|\"([^\"]*)\"|(\\S)|\\s+");

    private FormValues() {}

    /** Converts the content of a field to an argument. Returns null if the argument is omitted. */
    static @CheckForNull Object argument(StepSpec spec, String name, @CheckForNull Object submitted) {
        Parameter<?> parameter = parameter(spec, name).orElseThrow();
        String text = Objects.toString(submitted, "").strip();
        return text.isEmpty() || meansNotGiven(parameter, text) ? null : of(spec, parameter, text);
    }

    /**
     * Whether the field should be treated as not set. That is the case for an unchecked box, and for text that only
     * describes the default, such as "none". Text that equals a real default value counts as set. For example, the
     * namespace {@code default} must be kept, because otherwise the step would use the namespace from the job's
     * defaults.
     */
    private static boolean meansNotGiven(Parameter<?> parameter, String text) {
        return text.equals(parameter.defaultDescription())
                && (text.contains(" ")
                        || Set.of("false", "none", "all", "always").contains(text));
    }

    /**
     * Converts text to the parameter's type, for example {@code 1, 50%, rest} to {@code [1, '50%', 'rest']}. Text that
     * does not fit the type is returned unchanged.
     */
    private static Object of(StepSpec spec, Parameter<?> parameter, String text) {
        return switch (parameter.type()) {
            case INTEGER, AMOUNT -> number(text);
            case BOOLEAN -> text.equals("true") ? Boolean.TRUE : text.equals("false") ? Boolean.FALSE : text;
            case BATCHES -> Literals.read(text).orElseGet(() -> list(text, true));
            case TEXTS -> Literals.read(text).orElseGet(() -> texts(spec, parameter, text));
            case ANY, PATHS -> Literals.read(text).orElse(text);
            case TEXT, DURATION -> text;
        };
    }

    private static Object texts(StepSpec spec, Parameter<?> parameter, String text) {
        return switch (parameter.name()) {
            case "command", "healthCheck" -> command(spec, text);
            case "nodes" -> nodes(text);
            case "weights", "share" -> percentages(text);
            default -> list(text, false);
        };
    }

    /**
     * Parses a list of node names and label selectors. {@code pool=blue,zone=a} is parsed as one selector. If it were
     * parsed as two selectors, the step would drain every node that has either label. If a label key is repeated, the
     * repeated key starts a new selector, because no node has two values for one key.
     */
    private static List<String> nodes(String text) {
        List<String> items = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (Object each : list(text, false)) {
            String[] label = each.toString().split("=", 2);
            if (label.length == 1 || keys.isEmpty() || keys.contains(label[0])) {
                keys.clear();
                items.add(each.toString());
            } else {
                items.set(items.size() - 1, items.get(items.size() - 1) + "," + each);
            }
            if (label.length == 2) {
                keys.add(label[0]);
            }
        }
        return items;
    }

    /** Parses percentages that are separated by commas or spaces, such as {@code 0.5, 20 %, 100}. */
    private static List<Object> percentages(String text) {
        return Stream.of(text.replaceAll("(?<=\\d) ?%", "").split("[,\\s]+"))
                .filter(each -> !each.isEmpty())
                .map(each -> each.matches("\\d{1,3}\\.\\d") ? (Object) Double.valueOf(each) : number(each))
                .toList();
    }

    /** Parses a command. Commas inside its arguments are not separators. */
    private static Object command(StepSpec spec, String text) {
        if (LISTED_COMMAND.matcher(text).matches()) {
            return list(text, false);
        }
        // These steps pass the command to the container's shell as one string. In contrast, the start command of an
        // image
        // must be split into arguments.
        return spec.equals(PodExecArgs.SPEC) || spec.equals(DumpOnFailureArgs.SPEC) ? text : splitArguments(text);
    }

    /** Splits at spaces outside quotes, and removes the quotes. */
    private static List<String> splitArguments(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        Matcher part = WORD_PART.matcher(text + " ");
        while (part.find()) {
            Optional<String> characters = Stream.of(part.group(1), part.group(2), part.group(3))
                    .filter(Objects::nonNull)
                    .findFirst();
            if (characters.isPresent()) {
                word.append(characters.get());
            } else {
                words.add(word.toString());
                word.setLength(0);
            }
        }
        return words;
    }

    private static Object number(String text) {
        return text.matches("-?\\d{1,9}") ? (Object) Integer.valueOf(text) : text;
    }

    private static List<Object> list(String text, boolean numbers) {
        List<Object> values = new ArrayList<>();
        for (String each : text.split("[,\n]")) {
            if (!each.isBlank()) {
                values.add(numbers ? number(each.strip()) : each.strip());
            }
        }
        return values;
    }

    /**
     * Formats an argument for a form field. If the user saves the form without changes, the argument keeps its meaning.
     */
    static String format(StepSpec spec, String name, Object value) {
        if (value == null) {
            return "";
        }
        Parameter<?> parameter = parameter(spec, name).orElseThrow();
        boolean isTexts = parameter.type() == Type.TEXTS;
        if (isTexts
                && value instanceof String text
                && !of(spec, parameter, text).equals(text)) {
            return format(spec, name, List.of(text));
        }
        if (value instanceof List<?> list) {
            String plain = list.stream().map(String::valueOf).collect(Collectors.joining(", "));
            boolean reversible = !meansNotGiven(parameter, plain)
                    && (of(spec, parameter, plain).equals(list) || isPercentages(parameter, list));
            return reversible ? plain : Literals.write(list);
        }
        return value instanceof Map ? Literals.write(value) : value.toString();
    }

    /** A percentage means the same as a number and as a string, with or without the percent sign. */
    private static boolean isPercentages(Parameter<?> parameter, List<?> list) {
        return ArgumentKeys.isPerBatch(parameter)
                && list.stream().allMatch(each -> String.valueOf(each).matches("[\\d.]+ ?%?|\\$[\\w{}]+"));
    }

    private static Optional<Parameter<?>> parameter(StepSpec spec, String name) {
        return spec.parameters().stream()
                .filter(parameter -> parameter.name().equals(name))
                .findFirst();
    }

    /** Validates one field. Skips values that contain variables, which are resolved only at run time. */
    static List<String> problems(StepSpec spec, String name, String text) {
        return parameter(spec, name)
                .map(parameter -> text == null || text.isBlank() || text.contains("$")
                        ? List.<String>of()
                        : StepArguments.problems(spec, name, of(spec, parameter, text.strip())))
                .orElse(List.of());
    }
}
