package io.jenkins.plugins.greyrelease.pipeline;

import groovy.lang.Closure;
import groovy.lang.GString;
import io.jenkins.plugins.greyrelease.pipeline.spi.AssumedValue;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.Block;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.Param;
import io.jenkins.plugins.greyrelease.pipeline.spi.CallSpec.Type;
import io.jenkins.plugins.greyrelease.pipeline.spi.InvalidCallException;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepBody;
import io.jenkins.plugins.greyrelease.pipeline.spi.Symbols;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The arguments of one call, checked against the step's spec.
 *
 * @param named the values by parameter name
 * @param body the trailing block, or null
 * @param unknown the names of arguments that were dropped because the step has no such parameter
 */
record Arguments(Map<String, Object> named, StepBody body, List<String> unknown) {

    /**
     * Parses the arguments that Groovy passed: an optional map of named arguments or a single value, and an optional
     * block.
     *
     * @param lenient whether unknown arguments are dropped instead of rejected
     * @param bodies converts a closure to a block
     * @throws InvalidCallException.BadArguments listing all problems
     */
    static Arguments read(CallSpec spec, Object[] given, boolean lenient, Function<Closure<?>, StepBody> bodies) {
        List<String> problems = new ArrayList<>();
        List<Object> rest = new ArrayList<>(List.of());
        for (Object argument : given) {
            rest.add(GroovyValues.plain(argument, bodies));
        }
        StepBody body = takeBody(spec, rest, problems);
        Map<String, Object> named = named(spec, rest, problems);
        List<String> unknown = named.keySet().stream()
                .filter(name -> lenient && !spec.open() && !spec.params().containsKey(name))
                .toList();
        named.keySet().removeAll(unknown);
        Map<String, Object> checked = check(spec, named, problems);
        if (!problems.isEmpty()) {
            throw new InvalidCallException.BadArguments(spec.name() + ": " + String.join("; ", problems));
        }
        return new Arguments(checked, body, unknown);
    }

    /**
     * Rejects map keys that are not strings, because Jenkins cannot pass such keys to this plugin's steps. Maps inside
     * lists are not checked, because Jenkins does not cast their keys to strings.
     *
     * @throws InvalidCallException.BadArguments for the first key that is not a string
     */
    static void requireTextKeys(CallSpec spec, Object[] given) {
        for (Object argument : given) {
            if (!(argument instanceof Map<?, ?> map)) {
                continue;
            }
            for (Object key : map.keySet()) {
                if (key != null && !(key instanceof String || key instanceof GString)) {
                    throw new InvalidCallException.BadArguments(spec.name()
                            + ": Jenkins accepts only strings as map keys. Put the key " + key + " in quotes");
                }
            }
            requireTextKeys(spec, map.values().toArray());
        }
    }

    private static StepBody takeBody(CallSpec spec, List<Object> rest, List<String> problems) {
        boolean last = !rest.isEmpty() && rest.get(rest.size() - 1) instanceof StepBody;
        boolean isBlock = last && (spec.block() != Block.NONE || !takesBodyAsSole(spec));
        if (!isBlock) {
            // The step itself checks the value, which is not known before the pipeline runs.
            String noCheck = CommonParameters.NO_CHECK.name();
            boolean offersNoCheck = spec.params().containsKey(noCheck);
            boolean setsNoCheck = offersNoCheck
                    && rest.stream().anyMatch(each -> each instanceof Map<?, ?> named && named.containsKey(noCheck));
            if (spec.block() == Block.REQUIRED && !setsNoCheck) {
                problems.add("requires a block { … }"
                        + (offersNoCheck ? ". To release without a check, set noCheck: true instead" : ""));
            }
            return null;
        }
        if (spec.block() == Block.NONE) {
            problems.add("does not take a block { … }");
        }
        return (StepBody) rest.remove(rest.size() - 1);
    }

    private static boolean takesBodyAsSole(CallSpec spec) {
        return spec.sole().map(p -> spec.params().get(p).type() == Type.BODY).orElse(false);
    }

    private static Map<String, Object> named(CallSpec spec, List<Object> rest, List<String> problems) {
        Map<String, Object> named = new LinkedHashMap<>();
        if (rest.size() == 1 && rest.get(0) instanceof Map<?, ?> map && !isSoleValue(spec, map)) {
            map.forEach((name, value) -> named.put(String.valueOf(name), value));
        } else if (rest.size() == 1 && spec.sole().isPresent()) {
            named.put(spec.sole().get(), rest.get(0));
        } else if (!rest.isEmpty() && spec.params().containsKey(CallSpec.ANYTHING)) {
            named.put(CallSpec.ANYTHING, rest);
        } else if (!rest.isEmpty()) {
            problems.add("expects named arguments" + spec.allowed() + ", got " + rest);
        }
        return named;
    }

    /**
     * Whether the map is the value of the step's single unnamed parameter, as opposed to a set of named arguments. If
     * the step accepts arbitrary parameters, the map is such a value only if it represents a symbol call such as
     * {@code string(name: 'X')}.
     */
    private static boolean isSoleValue(CallSpec spec, Map<?, ?> map) {
        boolean takesMap = spec.sole()
                .map(p -> spec.params().get(p).type())
                .filter(t -> t == Type.MAP || t == Type.ANY)
                .isPresent();
        boolean named = spec.open() && !map.containsKey(Symbols.KIND);
        return takesMap && !named && map.keySet().stream().noneMatch(spec.params()::containsKey);
    }

    private static Map<String, Object> check(CallSpec spec, Map<String, Object> named, List<String> problems) {
        Map<String, Object> checked = new LinkedHashMap<>();
        named.forEach((name, value) -> {
            Param param = spec.params().get(name);
            if (param == null && !spec.open()) {
                problems.add(spec.unknownParameter(name));
            } else if (value != null) {
                checked.put(name, param == null ? value : coerce(param, value, problems));
            } else if (RollbackArgs.isRelease(spec.name(), name)) {
                checked.put(name, "");
            }
        });
        spec.params().values().stream()
                .filter(p -> p.required() && !named.containsKey(p.name()))
                .forEach(p -> problems.add("parameter '" + p.name() + "' is missing"));
        return checked;
    }

    private static Object coerce(Param param, Object given, List<String> problems) {
        Object value = assumed(param.type(), given);
        if (param.type() == Type.INTEGER && isWholeNumber(value)) {
            return new BigInteger(value.toString()).longValue();
        }
        boolean fits =
                switch (param.type()) {
                    case STRING -> value instanceof String;
                    case INTEGER -> false;
                    case NUMBER -> value instanceof Number;
                    case BOOLEAN -> value instanceof Boolean || value instanceof String;
                    case LIST -> value instanceof List;
                    case MAP -> value instanceof Map;
                    case BODY -> value instanceof StepBody;
                    case ANY -> true;
                };
        if (!fits) {
            problems.add("parameter '" + param.name() + "' must be " + GroovyValues.typeName(param.type()) + ", got "
                    + GroovyValues.describe(value));
        }
        return param.type() == Type.BOOLEAN && value instanceof String word ? Boolean.valueOf(word) : value;
    }

    /**
     * Converts a placeholder to the expected type. Placeholders stand for the results of other plugins' steps, which
     * are not run.
     */
    private static Object assumed(Type expected, Object value) {
        if (expected == Type.STRING
                && value instanceof Map<?, ?> description
                && description.containsKey(Symbols.KIND)) {
            return String.valueOf(description.get(Symbols.KIND));
        }
        if (!(value instanceof AssumedValue)) {
            return value;
        }
        return switch (expected) {
            case STRING -> value.toString();
            case INTEGER, NUMBER -> 1L;
            case BOOLEAN -> true;
            case LIST -> List.of();
            case MAP -> Map.of();
            case BODY, ANY -> value;
        };
    }

    private static boolean isWholeNumber(Object value) {
        boolean integral = value instanceof Integer || value instanceof Long || value instanceof BigInteger;
        return integral || (value instanceof String s && s.matches("-?\\d{1,18}"));
    }
}
