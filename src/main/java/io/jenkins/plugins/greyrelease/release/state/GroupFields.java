package io.jenkins.plugins.greyrelease.release.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/**
 * Accesses the fields of {@link PodLimits}, {@link Timing}, {@link FailurePolicy} and the other option groups by
 * reflection, for plan hashes and release records. Adding a field to one of these types needs no change here. A new
 * field is written only if its value is not the default, so plans from earlier versions of this program keep their
 * hashes.
 */
final class GroupFields {
    /**
     * The fields that are written even if they have their default value, because storage format 1 always included them.
     */
    private static final Set<String> ALWAYS_WRITTEN = Set.of(
            "capacity",
            "maxSurge",
            "maxUnavailable",
            "minReady",
            "progressDeadline",
            "soak",
            "onFailure",
            "onAbort",
            "maxFailedClusters");

    /** A cache of each type's record components, because the JDK recomputes them on every call. */
    private static final ClassValue<RecordComponent[]> FIELDS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> group) {
            return group.getRecordComponents();
        }
    };

    private GroupFields() {}

    /** Returns the name and value of each field of the option groups, in order. */
    static Map<String, Object> of(ReleaseSpec spec) {
        Map<String, Object> fields = of(spec.limits(), PodLimits.DEFAULT);
        fields.putAll(of(spec.timing(), Timing.DEFAULT));
        fields.putAll(of(spec.failures(), FailurePolicy.DEFAULT));
        fields.putAll(of(spec.traffic(), TrafficPolicy.DEFAULT));
        fields.putAll(of(spec.workload(), WorkloadPolicy.DEFAULT));
        return fields;
    }

    /** Returns the name and value of each field of one options record, such as a {@link Timing}. */
    static <T extends Record> Map<String, Object> of(T group, T defaults) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent field : FIELDS.get(group.getClass())) {
            Object value = value(field, group);
            if (ALWAYS_WRITTEN.contains(field.getName()) || !value.equals(value(field, defaults))) {
                fields.put(field.getName(), value);
            }
        }
        return fields;
    }

    /** Writes the fields that {@link #of} returned to a JSON object. Empty values are omitted. */
    static void write(Map<String, Object> fields, ObjectNode node) {
        fields.forEach((name, given) -> {
            Object value = given instanceof Optional<?> optional ? optional.orElse(null) : given;
            if (value instanceof Integer number) {
                node.put(name, number);
            } else if (value instanceof Boolean flag) {
                node.put(name, flag);
            } else if (value instanceof List<?> list) {
                ArrayNode items = node.putArray(name);
                list.forEach(item -> items.add(item.toString()));
            } else if (value != null) {
                node.put(name, value.toString());
            }
        });
    }

    /**
     * Reads an options record, such as a {@link Timing}, from the output of {@link #write}. A missing field gets its
     * default.
     *
     * @throws IllegalArgumentException if a value does not have its field's type
     * @throws java.time.DateTimeException if a duration is invalid
     */
    static <T extends Record> T read(JsonNode node, T defaults) {
        RecordComponent[] fields = FIELDS.get(defaults.getClass());
        Object[] values = Arrays.stream(fields)
                .map(field -> node.has(field.getName())
                        ? parse(node.get(field.getName()), field.getGenericType())
                        : value(field, defaults))
                .toArray();
        try {
            Class<?>[] types =
                    Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
            @SuppressWarnings("unchecked")
            T group = (T) defaults.getClass().getDeclaredConstructor(types).newInstance(values);
            return group;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "not a valid " + defaults.getClass().getSimpleName() + ": " + node, e);
        }
    }

    private static Object parse(JsonNode node, Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return StreamSupport.stream(node.spliterator(), false)
                    .map(item -> parse(item, list.getActualTypeArguments()[0]))
                    .toList();
        } else if (type instanceof ParameterizedType optional) {
            return Optional.of(parse(node, optional.getActualTypeArguments()[0]));
        } else if (type == int.class || type == Integer.class) {
            return node.asInt();
        } else if (type == boolean.class) {
            return node.asBoolean();
        } else if (type == Duration.class) {
            return Duration.parse(node.asText());
        } else if (type instanceof Class<?> enumType && enumType.isEnum()) {
            return Arrays.stream(enumType.getEnumConstants())
                    .filter(constant -> constant.toString().equals(node.asText()))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException(node + " is not a valid " + enumType.getSimpleName()));
        }
        return node.asText();
    }

    private static Object value(RecordComponent field, Record group) {
        try {
            return field.getAccessor().invoke(group);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + field + " of " + group, e);
        }
    }
}
