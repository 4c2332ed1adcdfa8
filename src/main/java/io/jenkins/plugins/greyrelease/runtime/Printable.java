package io.jenkins.plugins.greyrelease.runtime;

import java.util.regex.Pattern;

/**
 * Words of others for people: a pod's message, an event, the log of a build. What they hold besides text could steer
 * the terminal that shows them, and hide or fake what stands there.
 */
public final class Printable {
    /** Such as {@code ESC [ 31 m}. */
    private static final Pattern SEQUENCE = Pattern.compile("\\u001b\\[[0-?]*[ -/]*[@-~]|\\r");

    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}\\u0080-\\u009f&&[^\\n\\t]]");

    private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cc}]+");

    private Printable() {}

    /** Without control characters but line breaks and tabs; colours are left out, of others a mark stays. */
    public static String text(String words) {
        return CONTROL.matcher(SEQUENCE.matcher(words).replaceAll("")).replaceAll("\uFFFD");
    }

    /** One line: each run of white space, line separators and control characters becomes one space. */
    public static String line(String words) {
        return SPACE.matcher(words).replaceAll(" ");
    }

    /**
     * {@link #text} as one entry of a log: its further lines are indented, so that none looks like an entry of its own.
     */
    public static String entry(String words) {
        return text(words).replace("\n", "\n    ");
    }
}
