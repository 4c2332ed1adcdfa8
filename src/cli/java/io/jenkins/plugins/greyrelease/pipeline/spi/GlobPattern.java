package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Ant-style path patterns, as used throughout Jenkins: {@code **} matches any number of directories. */
public final class GlobPattern {

    private GlobPattern() {}

    /** Returns a case-sensitive predicate that matches any of the comma-separated patterns. */
    public static Predicate<String> ofAnt(String patterns) {
        List<Pattern> all = Arrays.stream(patterns.split(","))
                .map(String::strip)
                .filter(pattern -> !pattern.isEmpty())
                .map(GlobPattern::expression)
                .toList();
        return path -> all.stream().anyMatch(pattern -> pattern.matcher(path).matches());
    }

    private static Pattern expression(String pattern) {
        String whole = pattern.endsWith("/") ? pattern + "**" : pattern;
        StringBuilder regex = new StringBuilder();
        int i = 0;
        while (i < whole.length()) {
            if (whole.startsWith("**/", i)) {
                regex.append("(?:[^/]+/)*");
                i += 3;
            } else if (whole.startsWith("/**", i) && i + 3 == whole.length()) {
                regex.append("(?:/.*)?");
                i += 3;
            } else if (whole.startsWith("**", i)) {
                regex.append(".*");
                i += 2;
            } else {
                char c = whole.charAt(i++);
                regex.append(c == '*' ? "[^/]*" : c == '?' ? "[^/]" : Pattern.quote(String.valueOf(c)));
            }
        }
        return Pattern.compile(regex.toString());
    }
}
