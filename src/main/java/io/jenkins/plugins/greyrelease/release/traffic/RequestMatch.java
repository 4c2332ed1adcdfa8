package io.jenkins.plugins.greyrelease.release.traffic;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Matches requests by the exact value of a header, cookie or query parameter. */
public record RequestMatch(In in, String name, String value) {
    /** The syntax that {@link #read} accepts, for error messages. */
    public static final String FORM = "'header NAME: VALUE', 'cookie NAME: VALUE' or 'query NAME: VALUE'";

    private static final Pattern SYNTAX =
            Pattern.compile("(header|cookie|query) ([!#$%&'*+.^_`|~0-9A-Za-z-]{1,256}): ?([\\x20-\\x7e]{1,1024})");

    /** A part of a request. */
    public enum In {
        HEADER,
        COOKIE,
        QUERY;

        /** The name that users write. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Parses a string such as {@code header X-Canary: yes}. Returns empty if the syntax is invalid. */
    public static Optional<RequestMatch> read(String text) {
        Matcher matcher = SYNTAX.matcher(text.trim());
        return matcher.matches()
                ? Optional.of(new RequestMatch(
                        In.valueOf(matcher.group(1).toUpperCase(Locale.ROOT)), matcher.group(2), matcher.group(3)))
                : Optional.empty();
    }

    boolean isQuery() {
        return in == In.QUERY;
    }
}
