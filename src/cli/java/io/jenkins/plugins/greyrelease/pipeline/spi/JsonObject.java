package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What scripts get for {@code net.sf.json.JSONObject}, the JSON object of Jenkins: a map whose text is JSON. */
public final class JsonObject extends LinkedHashMap<String, Object> {

    /** Of a map, or of a JSON text; all in it is of these classes too. */
    public static JsonObject fromObject(Object source) {
        Object value = JsonArray.value(source instanceof CharSequence text ? JsonArray.parse(text.toString()) : source);
        if (value instanceof JsonObject object) {
            return object;
        }
        throw new IllegalArgumentException("no JSON object: " + source);
    }

    @Override
    public Object put(String key, Object value) {
        return super.put(key, JsonArray.value(value));
    }

    @Override
    public void putAll(Map<? extends String, ?> more) {
        more.forEach(this::put);
    }

    /** Puts, and returns this object. */
    public JsonObject element(String key, Object value) {
        put(key, value);
        return this;
    }

    /** Puts, or adds to what is there. */
    public JsonObject accumulate(String key, Object value) {
        Object before = get(key);
        if (before == null) {
            return element(key, value);
        }
        JsonArray all = before instanceof JsonArray array ? array : JsonArray.fromObject(List.of(before));
        all.add(value);
        return element(key, all);
    }

    public boolean has(String key) {
        return containsKey(key);
    }

    private Object needed(String key) {
        if (!containsKey(key)) {
            throw new IllegalArgumentException("JSONObject[\"" + key + "\"] not found.");
        }
        return get(key);
    }

    public String getString(String key) {
        return String.valueOf(needed(key));
    }

    public int getInt(String key) {
        return (int) getLong(key);
    }

    public long getLong(String key) {
        return needed(key) instanceof Number n ? n.longValue() : Long.parseLong(getString(key));
    }

    public boolean getBoolean(String key) {
        return Boolean.parseBoolean(getString(key));
    }

    public JsonObject getJSONObject(String key) {
        return (JsonObject) needed(key);
    }

    public JsonArray getJSONArray(String key) {
        return (JsonArray) needed(key);
    }

    public String optString(String key) {
        return optString(key, "");
    }

    public String optString(String key, String otherwise) {
        return containsKey(key) ? getString(key) : otherwise;
    }

    @Override
    public String toString() {
        return toString(0);
    }

    /** Over several lines if {@code indent} is more than 0. */
    public String toString(int indent) {
        return JsonArray.text(this, indent);
    }
}
