package io.jenkins.plugins.greyrelease.step;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.SelectorText;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.ProcessNames;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the arguments of one step call one by one. Problems are collected, so that one error reports them all. A null
 * counts as not given.
 */
public final class ArgumentReader {
    private static final Pattern AMOUNT = Pattern.compile("\\d{1,6}|\\d{1,3}%");
    private static final int MOST_BATCHES = 100;
    /** Arguments end up in logs, build records and Kubernetes objects, and the last hold about this much. */
    private static final int MAX_LENGTH = 1 << 20;

    private final StepSpec spec;
    private final Map<String, Object> given = new HashMap<>();
    private final Problems problems = new Problems();

    /** Collects unknown names, missing arguments and values that are not plain. */
    public ArgumentReader(StepSpec spec, Map<String, Object> given) {
        this.spec = spec;
        given.forEach((name, value) -> this.given.put(name, PipelineValues.of(value)));
        given.keySet().stream().filter(n -> !spec.names().contains(n)).forEach(this::unknown);
        spec.parameters().stream()
                .filter(p -> p.required() && !has(p.name()))
                .forEach(
                        p -> problems.add(p.name() + ": is missing; " + p.type().words() + " is needed"));
        spec.names().forEach(this::refuse);
    }

    private void refuse(String name) {
        if (given.get(name) instanceof PipelineValues.Refused refused) {
            problems.add(name + ": " + refused.problem());
            given.remove(name);
        } else if (String.valueOf(given.get(name)).length() > MAX_LENGTH) {
            problems.add(name + ": is too long; an argument may have at most " + MAX_LENGTH + " characters");
            given.remove(name);
        }
    }

    private void unknown(String name) {
        problems.add("no parameter '" + name + "'" + ProcessNames.hint(name, spec.names()) + " (known: "
                + String.join(", ", spec.names()) + ")");
    }

    /** Whether the argument was given, valid or not. */
    public boolean has(String name) {
        Object value = given.get(name);
        return value != null
                && !(value instanceof CharSequence text && text.toString().isBlank());
    }

    /** An argument as a plain value; null if it was not given. */
    public Object value(String name) {
        return given.get(name);
    }

    /** Adds a problem with one argument. */
    public void bad(String name, String allowed) {
        problems.bad(name, given.get(name), allowed);
    }

    /** Adds a problem with an argument that is right by itself but not together with the others. */
    public void misplaced(String name, String allowed) {
        problems.misplaced(name, given.get(name), allowed);
    }

    /** The same, as a whole sentence. */
    public void misplaced(String sentence) {
        problems.misplaced(sentence);
    }

    /** Adds a problem with a combination of arguments. */
    public void problem(String sentence) {
        problems.add(sentence);
    }

    /**
     * Throws the problems, if there are any.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with all problems
     */
    public void end() {
        problems.throwIfAny(spec.name());
    }

    /** Text; a number counts as its digits. */
    public Optional<String> text(String name) {
        if (!has(name)) {
            return Optional.empty();
        }
        Object value = given.get(name);
        if (value instanceof CharSequence || isWhole(value)) {
            return Optional.of(value.toString().strip());
        }
        bad(name, "must be text");
        return Optional.empty();
    }

    /** Text of a form; empty text if it is missing. */
    public String text(String name, String otherwise, Pattern form, String allowed) {
        Optional<String> text = text(name);
        text.filter(t -> !form.matcher(t).matches()).ifPresent(t -> bad(name, allowed));
        return text.orElse(otherwise);
    }

    /** A list of texts; one text alone is a list of one. */
    public List<String> texts(String name) {
        if (!(given.get(name) instanceof Collection<?> many)) {
            return text(name).stream().toList();
        }
        List<String> texts = new ArrayList<>();
        for (Object each : many) {
            if (each instanceof CharSequence text && !text.toString().isBlank()) {
                texts.add(text.toString().strip());
            } else {
                bad(name, "must be a list of texts, " + shown(each) + " is none");
            }
        }
        if (many.isEmpty()) {
            bad(name, "is empty; name at least one, or leave it out");
        }
        return texts;
    }

    /** A whole number within bounds. */
    public int integer(String name, int otherwise, int least, int most) {
        if (!has(name)) {
            return otherwise;
        }
        String digits = given.get(name).toString().strip();
        boolean whole = isWhole(given.get(name)) || given.get(name) instanceof CharSequence;
        if (whole && digits.matches("-?\\d{1,9}")) {
            int number = Integer.parseInt(digits);
            if (number >= least && number <= most) {
                return number;
            }
        }
        bad(name, "must be a whole number from " + least + (most == Integer.MAX_VALUE ? "" : " to " + most));
        return otherwise;
    }

    /** A decimal number within bounds, also as text. */
    public double decimal(String name, double otherwise, double least, double most) {
        if (!has(name)) {
            return otherwise;
        }
        String text = given.get(name).toString().strip();
        boolean number = given.get(name) instanceof Number || given.get(name) instanceof CharSequence;
        if (number && text.matches("\\d{1,9}(\\.\\d{1,9})?")) {
            double value = Double.parseDouble(text);
            if (value >= least && value <= most) {
                return value;
            }
        }
        bad(name, "must be a number from " + least + " to " + most);
        return otherwise;
    }

    /** A label selector; one that selects everything if it is missing. */
    public LabelSelector selector(String name) {
        try {
            return SelectorText.parse(text(name).orElse(""));
        } catch (IllegalArgumentException e) {
            bad(name, "must be a label selector such as 'app=web,tier!=db': " + e.getMessage());
            return Selector.EVERYTHING;
        }
    }

    /** True or false, also as text. */
    public boolean flag(String name) {
        if (!has(name)) {
            return false;
        }
        String text = given.get(name).toString().strip().toLowerCase(Locale.ROOT);
        if (!text.equals("true") && !text.equals("false")) {
            bad(name, "must be true or false");
        }
        return text.equals("true");
    }

    /** A duration. */
    public Optional<Duration> duration(String name) {
        if (!has(name)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Durations.parse(given.get(name)));
        } catch (IllegalArgumentException e) {
            bad(name, "must be " + Durations.ALLOWED);
            return Optional.empty();
        }
    }

    /** A count of pods or a percentage, as Kubernetes takes it. */
    public Optional<String> amount(String name) {
        Object value = given.get(name);
        Optional<String> text = has(name) ? Optional.of(value.toString().strip()) : Optional.empty();
        if (text.isPresent() && !AMOUNT.matcher(text.get()).matches()) {
            bad(name, "must be a number of pods from 0, or a percentage such as '25%'");
            return Optional.empty();
        }
        return text;
    }

    /** One of an enum's words, letter case aside. */
    public <E extends Enum<E>> E choice(String name, E otherwise, List<E> allowed) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return otherwise;
        }
        for (E each : allowed) {
            if (each.name().equalsIgnoreCase(text.get())) {
                return each;
            }
        }
        List<String> words =
                allowed.stream().map(e -> e.name().toLowerCase(Locale.ROOT)).toList();
        bad(
                name,
                "must be " + words.stream().map(w -> "'" + w + "'").collect(Collectors.joining(" or "))
                        + ProcessNames.hint(text.get(), words));
        return otherwise;
    }

    /** Some of an enum's words, letter case aside; one alone is a list of one. */
    public <E extends Enum<E>> List<E> choices(String name, List<E> otherwise, List<E> allowed) {
        if (!has(name)) {
            return otherwise;
        }
        List<String> words =
                allowed.stream().map(e -> e.name().toLowerCase(Locale.ROOT)).toList();
        List<E> chosen = new ArrayList<>();
        for (String text : texts(name)) {
            int index = words.indexOf(text.toLowerCase(Locale.ROOT));
            if (index < 0) {
                bad(name, "'" + text + "' is none of " + String.join(", ", words) + ProcessNames.hint(text, words));
            } else {
                chosen.add(allowed.get(index));
            }
        }
        return chosen;
    }

    /** Batch sizes: a list, or text with commas. */
    public List<BatchSize> batches(String name, List<BatchSize> otherwise) {
        if (!has(name)) {
            return otherwise;
        }
        Object value = given.get(name);
        Collection<?> many = value instanceof Collection<?> list
                ? list
                : Arrays.asList(value.toString().split(",", -1));
        List<BatchSize> sizes = new ArrayList<>();
        for (Object each : many) {
            try {
                sizes.add(BatchSize.parse(each));
            } catch (IllegalArgumentException e) {
                bad(name, e.getMessage());
            }
        }
        if (many.isEmpty() || many.size() > MOST_BATCHES) {
            bad(name, "must be a list of 1 to " + MOST_BATCHES + " sizes, such as [1, '25%', 'rest']");
        }
        if (sizes.indexOf(new BatchSize.Rest()) >= 0 && sizes.indexOf(new BatchSize.Rest()) < sizes.size() - 1) {
            bad(name, "'rest' must be the last batch: nothing is left after it");
        }
        return sizes;
    }

    private static boolean isWhole(Object value) {
        return value instanceof Integer || value instanceof Long || value instanceof BigInteger;
    }

    private static String shown(Object value) {
        return value instanceof CharSequence ? "'" + value + "'" : String.valueOf(value);
    }
}
