package io.jenkins.plugins.greyrelease.pipeline;

import edu.umd.cs.findbugs.annotations.SuppressFBWarnings;
import groovy.lang.GString;
import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValue;
import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValues;
import io.jenkins.plugins.greyrelease.pipeline.spi.Assumption;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Which values of a run rest on answers that nobody gave. A value is known by its identity, so each gets an object of
 * its own; what a script makes of it is followed as {@link PipelineInvoker} sees it.
 */
final class AssumedAnswers implements AssumedValues {
    private final Map<Object, Assumption> origins = new IdentityHashMap<>();
    private final Set<Assumption> decisive = new LinkedHashSet<>();
    private final Map<String, String> contrary;
    private final Consumer<Assumption> decided;
    private final BiConsumer<Assumption, String> compared;

    /**
     * @param contrary answers that are not what is usually assumed, as {@code PipelineOptions} has them
     * @param decided hears of each answer that decides something, once
     * @param compared hears of texts that an answer is compared with
     */
    AssumedAnswers(
            Map<String, String> contrary, Consumer<Assumption> decided, BiConsumer<Assumption, String> compared) {
        this.contrary = contrary;
        this.decided = decided;
        this.compared = compared;
    }

    /** The same value, known to rest on an answer; a yes or no decides something as it is. */
    Object from(Assumption origin, Object value) {
        if (value instanceof Boolean yes) {
            return decides(origin, yes);
        }
        Object own = own(value);
        if (own != null) {
            origins.put(own, origin);
        }
        return own;
    }

    @Override
    public boolean isAssumed(Object value) {
        return origin(value).isPresent();
    }

    @Override
    public String derive(Object value, String text) {
        return origin(value).map(origin -> (String) from(origin, text)).orElse(text);
    }

    @Override
    public boolean condition(Object value, boolean holds) {
        return origin(value).map(origin -> decides(origin, holds)).orElse(holds);
    }

    /** Others may have the same object for the same text or number. */
    @SuppressWarnings({"removal", "deprecation"})
    @SuppressFBWarnings(
            value = {"DM_NUMBER_CTOR", "DM_STRING_CTOR"},
            justification = "Each answer needs its own identity")
    private static Object own(Object value) {
        if (value instanceof String text) {
            return new String(text);
        }
        return value instanceof Integer number ? new Integer(number) : value;
    }

    /** The answer that a value rests on. */
    Optional<Assumption> origin(Object value) {
        if (value instanceof GString text) {
            return origin(Arrays.asList(text.getValues()));
        }
        if (value instanceof Collection<?> several && !origins.containsKey(value) && several.size() < 20) {
            return several.stream().flatMap(each -> origin(each).stream()).findFirst();
        }
        return Optional.ofNullable(origins.get(value));
    }

    /** The answer that a call with such a receiver and arguments rests on. */
    Optional<Assumption> origin(Object receiver, Object[] arguments) {
        return origin(receiver).or(() -> Arrays.stream(arguments)
                .flatMap(argument -> origin(argument).stream())
                .findFirst());
    }

    /** The answer decides where the run goes: as it is, or the other way if it is contrary to what is assumed. */
    boolean decides(Assumption answer, boolean yes) {
        if (decisive.add(answer)) {
            decided.accept(answer);
        }
        return contrary.containsKey(answer.key()) != yes;
    }

    /** Whether an answer equals a text: as it does, or as the text that it is said to be. */
    boolean equal(Assumption answer, Object text, boolean equal) {
        String known = contrary.getOrDefault(answer.key(), "");
        if (known.isEmpty()) {
            compared.accept(answer, String.valueOf(text));
            return decides(answer, equal);
        }
        if (decisive.add(answer)) {
            decided.accept(answer);
        }
        return known.equals(String.valueOf(text));
    }

    /** Whether an answer is not what is usually assumed. */
    boolean isContrary(Assumption answer) {
        return contrary.containsKey(answer.key());
    }

    /** What stands for a part of an answer that the assumed answer does not have, such as its second line. */
    Object part(Assumption origin, Object of, String name) {
        return from(origin, AssumedValue.of(of instanceof AssumedValue ? of + "." + name : "assumed"));
    }
}
