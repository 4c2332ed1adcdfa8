package io.jenkins.plugins.greyrelease.pipeline.spi;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** What scripts get for {@code net.sf.json.JSONArray}, the JSON array of Jenkins: a list whose text is JSON. */
public final class JsonArray extends ArrayList<Object> {
    /** Of many values, of a JSON text, or of a single value. */
    public static JsonArray fromObject(Object source) {
        Object value = value(source instanceof CharSequence text ? parse(text.toString()) : source);
        if (value instanceof JsonArray array) {
            return array;
        }
        JsonArray single = new JsonArray();
        single.add(value);
        return single;
    }

    /** Maps and lists as JSON objects and arrays, texts of Groovy as strings; the rest stays. */
    public static Object value(Object source) {
        if (source instanceof JsonObject || source instanceof JsonArray) {
            return source;
        }
        if (source instanceof Map<?, ?> map) {
            JsonObject object = new JsonObject();
            map.forEach((key, each) -> object.put(String.valueOf(key), each));
            return object;
        }
        if (source instanceof Collection<?> many) {
            JsonArray array = new JsonArray();
            array.addAll(many);
            return array;
        }
        return source instanceof CharSequence text ? text.toString() : source;
    }

    static Object parse(String text) {
        try {
            return Json.reader().forType(Object.class).readValue(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON: " + e.getOriginalMessage(), e);
        }
    }

    static String text(Object json, int indent) {
        try {
            return indent > 0
                    ? Json.writer().withDefaultPrettyPrinter().writeValueAsString(json)
                    : Json.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot be written as JSON: " + e.getOriginalMessage(), e);
        }
    }

    @Override
    public boolean add(Object value) {
        return super.add(value(value));
    }

    @Override
    public boolean addAll(Collection<?> more) {
        more.forEach(this::add);
        return !more.isEmpty();
    }

    /** Adds, and returns this array. */
    public JsonArray element(Object value) {
        add(value);
        return this;
    }

    public String getString(int index) {
        return String.valueOf(get(index));
    }

    public JsonObject getJSONObject(int index) {
        return (JsonObject) get(index);
    }

    public JsonArray getJSONArray(int index) {
        return (JsonArray) get(index);
    }

    /** The JSON of its values, with something between them. */
    public String join(String between) {
        return stream().map(each -> text(each, 0)).collect(Collectors.joining(between));
    }

    @Override
    public String toString() {
        return toString(0);
    }

    /** Over several lines if {@code indent} is more than 0. */
    public String toString(int indent) {
        return text(this, indent);
    }
}
