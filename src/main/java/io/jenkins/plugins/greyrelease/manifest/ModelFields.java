package io.jenkins.plugins.greyrelease.manifest;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.util.HashMap;
import java.util.Map;

/** Lists the JSON fields of a model class and their types. */
public final class ModelFields {

    private static final ClassValue<Map<String, JavaType>> KNOWN = new ClassValue<>() {
        @Override
        protected Map<String, JavaType> computeValue(Class<?> model) {
            JavaType type = ManifestJson.MAPPER.constructType(model);
            Map<String, JavaType> fields = new HashMap<>();
            for (BeanPropertyDefinition each : ManifestJson.MAPPER
                    .getDeserializationConfig()
                    .introspect(type)
                    .findProperties()) {
                fields.put(each.getName(), each.getPrimaryType());
            }
            return fields;
        }
    };

    private ModelFields() {}

    /** Returns the field types by field name. */
    public static Map<String, JavaType> of(Class<?> model) {
        return KNOWN.get(model);
    }
}
