package io.jenkins.plugins.greyrelease.jenkins.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes the lists and maps in form fields. They use the notation of a Jenkinsfile, such as
 * {@code [weights: [5, 100]]}. Only constants are read, and nothing is evaluated.
 */
final class Literals {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}(\\.\\d+)?(E-?\\d{1,2})?");
    private static final String ESCAPES = "nrt\\'\"$";
    private static final String ESCAPED = "\n\r\t\\'\"$";
    private static final int MAX_DEPTH = 100;

    private final String text;
    private int position;

    private Literals(String text) {
        this.text = text;
    }

    /** Parses the whole text as a list or a map. Returns empty if the text is neither. */
    static Optional<Object> read(String text) {
        Literals reader = new Literals(text);
        try {
            reader.expect("[");
            Object value = reader.collection(1);
            reader.skipSpaces();
            return reader.position == text.length() ? Optional.of(value) : Optional.empty();
        } catch (IllegalArgumentException e) {
            // This is not an error. Text such as the shell command "[ -f x ]" is a valid argument, although it is not a
            // list or a map.
            return Optional.empty();
        }
    }

    /** Formats a plain value on one line, in the notation that {@link #read} accepts. */
    static String write(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Literals::write).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.isEmpty()
                    ? "[:]"
                    : map.entrySet().stream().map(Literals::entry).collect(Collectors.joining(", ", "[", "]"));
        }
        return value == null || value instanceof Number || value instanceof Boolean
                ? String.valueOf(value)
                : quoted(value.toString());
    }

    private static String entry(Map.Entry<?, ?> entry) {
        String key = String.valueOf(entry.getKey());
        return (NAME.matcher(key).matches() ? key : quoted(key)) + ": " + write(entry.getValue());
    }

    private static String quoted(String text) {
        return "'"
                + text.replace("\\", "\\\\")
                        .replace("'", "\\'")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + "'";
    }

    /**
     * Parses a list or a map, up to and including the closing bracket. The caller has already consumed the opening
     * bracket.
     */
    private Object collection(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested too deeply");
        }
        if (accept(":")) {
            expect("]");
            return Map.of();
        }
        List<Object> list = new ArrayList<>();
        Map<String, Object> map = new LinkedHashMap<>();
        while (!accept("]")) {
            Optional<String> key = key();
            Object value = value(depth);
            key.ifPresentOrElse(name -> map.put(name, value), () -> list.add(value));
            if (!accept(",")) {
                expect("]");
                break;
            }
        }
        if (!list.isEmpty() && !map.isEmpty()) {
            throw new IllegalArgumentException("neither a list nor a map");
        }
        return map.isEmpty() ? list : map;
    }

    /** Reads a key and its colon, if they come next. */
    private Optional<String> key() {
        int start = position;
        Optional<String> key = string().or(() -> token(NAME));
        if (key.isPresent() && accept(":")) {
            return key;
        }
        position = start;
        return Optional.empty();
    }

    private Object value(int depth) {
        if (accept("[")) {
            return collection(depth + 1);
        }
        if (accept("null")) {
            return null;
        }
        if (accept("true")) {
            return true;
        }
        if (accept("false")) {
            return false;
        }
        return string().map(Object.class::cast)
                .or(() -> token(NUMBER).map(Literals::number))
                .orElseThrow(() -> new IllegalArgumentException("expected a value"));
    }

    /** A decimal becomes a Double, because the snippet generator cannot write a BigDecimal. */
    private static Object number(String digits) {
        if (digits.contains(".") || digits.contains("E")) {
            return Double.valueOf(digits);
        }
        long whole = Long.parseLong(digits);
        if (whole == (int) whole) {
            return (int) whole;
        }
        return whole;
    }

    private Optional<String> string() {
        if (!accept("'") && !accept("\"")) {
            return Optional.empty();
        }
        char quote = text.charAt(position - 1);
        StringBuilder string = new StringBuilder();
        for (char next = next(); next != quote; next = next()) {
            string.append(next == '\\' ? escaped(next()) : next);
        }
        return Optional.of(string.toString());
    }

    private static char escaped(char letter) {
        int index = ESCAPES.indexOf(letter);
        if (index < 0) {
            throw new IllegalArgumentException("unknown escape");
        }
        return ESCAPED.charAt(index);
    }

    private char next() {
        if (position == text.length()) {
            throw new IllegalArgumentException("unclosed string");
        }
        return text.charAt(position++);
    }

    private Optional<String> token(Pattern pattern) {
        skipSpaces();
        Matcher matcher = pattern.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        position = matcher.end();
        return Optional.of(matcher.group());
    }

    private boolean accept(String token) {
        skipSpaces();
        boolean found = text.startsWith(token, position);
        if (found) {
            position += token.length();
        }
        return found;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw new IllegalArgumentException("expected " + token);
        }
    }

    private void skipSpaces() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
    }
}
