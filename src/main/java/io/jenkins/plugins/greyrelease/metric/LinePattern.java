package io.jenkins.plugins.greyrelease.metric;

import io.jenkins.plugins.greyrelease.runtime.AdvisedException;
import java.util.regex.Pattern;

/**
 * Finds an expression in lines of a log. Some expressions, such as {@code a*a*a*a*b}, try for hours on a line that does
 * not match: this one gives up.
 */
public final class LinePattern {
    /** What an expression may look at in one line. */
    private static final int MOST_LOOKS = 200_000;

    private static final int LONGEST = 4000;

    private final Pattern pattern;

    /** @param expression as {@link Pattern} reads it */
    public LinePattern(Pattern expression) {
        this.pattern = expression;
    }

    /** The regular expression. */
    public String expression() {
        return pattern.pattern();
    }

    /**
     * Whether it is in the first {@value #LONGEST} characters of a line.
     *
     * @throws IllegalStateException if it takes too long to say so
     */
    boolean in(String line) {
        return pattern.matcher(new CountedText(line.substring(0, Math.min(LONGEST, line.length()))))
                .find();
    }

    /** A text that can be looked at so often. */
    private final class CountedText implements CharSequence {
        private final String text;
        private int looks;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++looks > MOST_LOOKS) {
                throw new AdvisedException("the pattern " + pattern + " takes too long", "write a simpler one");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
