package io.jenkins.plugins.greyrelease.yaml;

import java.nio.CharBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites YAML so that the YAML library accepts everything that {@code kubectl} accepts. Line numbers are preserved.
 *
 * <p>Tabs between tokens become spaces: after a key or value ({@code name:⇥web}), and anywhere in a flow collection.
 * Tabs in indentation and inside scalars are left unchanged.
 *
 * <p>Empty block scalars ({@code settings: |-}) become quoted strings. The library rejects them at the end of the
 * input, or if the next line is indented less than their key. Version 3 of the library accepts them, but Jenkins ships
 * version 2.
 *
 * <p>Plain scalars in flow collections are quoted if the library would mistake their last character for an indicator:
 * {@code [fd00::, -]}.
 */
final class LibrarySyntax {
    private static final String ENDS_FLOW = ",[]{}";
    private static final Pattern BLOCK = Pattern.compile("[|>](?:([-+]?)([1-9]?)|([1-9])([-+]))(?=\\s|$)");

    private final char[] text;
    private int at;
    /** The index at which the current line starts. */
    private int line;
    /** The nesting depth of flow collections. */
    private int flow;
    /** Whether a key may start here, outside flow collections. Tabs then count as indentation. */
    private boolean fresh = true;
    /** The column of the token that may turn out to be a key. */
    private int key;
    /** The column of the key or dash that the next value belongs to. */
    private int parent = -1;

    /** The rewritten text, up to {@link #written}. */
    private final StringBuilder result = new StringBuilder();

    private int written;

    private LibrarySyntax(String text) {
        this.text = text.toCharArray();
    }

    static String of(String text) {
        if (text.indexOf('\t') < 0
                && text.indexOf('|') < 0
                && text.indexOf('>') < 0
                && text.indexOf('[') < 0
                && text.indexOf('{') < 0) {
            return text;
        }
        LibrarySyntax syntax = new LibrarySyntax(text);
        while (syntax.at < syntax.text.length) {
            syntax.step();
        }
        syntax.write(syntax.text.length);
        return syntax.result.toString();
    }

    private void write(int end) {
        result.append(text, written, end - written);
        written = end;
    }

    private void step() {
        char c = text[at];
        if (isBreak(at)) {
            at++;
            line = at;
            fresh = fresh || flow == 0;
        } else if (c == ' ') {
            at++;
        } else if (c == '\t') {
            text[at] = flow > 0 || !fresh ? ' ' : c;
            at++;
        } else if (c == '#' || c == '%' && at == line) {
            toEndOfLine();
        } else if (at == line && flow == 0 && isMarker()) {
            at += 3;
            parent = -1;
            fresh = false;
        } else if (flow == 0 && (c == '-' || c == '?') && isBlank(at + 1)) {
            parent = at - line;
            fresh = true;
            at++;
        } else {
            token(c);
        }
    }

    private void token(char c) {
        if (c == ':' && (isBlank(at + 1) || flow > 0)) {
            parent = flow == 0 ? key : parent;
            at++;
            return;
        }
        if (fresh && flow == 0) {
            key = at - line;
            fresh = false;
        }
        if (c == '"' || c == '\'') {
            quoted(c);
        } else if (c == '[' || c == '{') {
            flow++;
            at++;
        } else if (flow > 0 && ENDS_FLOW.indexOf(c) >= 0) {
            flow -= c == ',' ? 0 : 1;
            at++;
        } else if (flow == 0 && (c == '|' || c == '>')) {
            block();
        } else if (c == '&' || c == '*' || c == '!') {
            while (!isBlank(at) && (flow == 0 || ENDS_FLOW.indexOf(text[at]) < 0)) {
                at++;
            }
        } else {
            int begin = at;
            plain();
            bracketed(begin);
        }
    }

    /**
     * Quotes a plain scalar in a flow collection if the library would mistake its last character for an indicator, as
     * in {@code [fd00::, -]}.
     */
    private void bracketed(int begin) {
        boolean sign = text[at - 1] == ':' || text[at - 1] == '-' && at - begin == 1;
        if (flow > 0 && sign && at < text.length && ENDS_FLOW.indexOf(text[at]) >= 0) {
            write(begin);
            result.append('\'')
                    .append(new String(text, begin, at - begin).replace("'", "''"))
                    .append('\'');
            written = at;
        }
    }

    private void quoted(char quote) {
        at++;
        while (at < text.length && text[at] != quote) {
            at += text[at] == '\\' && quote == '"' ? 2 : 1;
        }
        // An escaped quote ('') needs no special case, because its second half is scanned as the start of another
        // string.
        at++;
    }

    /** Scans a plain scalar. In a flow collection it continues across lines regardless of indentation. */
    private void plain() {
        while (!isBreak(at) || flow > 0 && at < text.length) {
            boolean ends = text[at] == ':' && isBlank(at + 1)
                    || text[at] == '#' && isBlank(at - 1)
                    || flow > 0 && ENDS_FLOW.indexOf(text[at]) >= 0;
            if (ends) {
                return;
            }
            boolean broken = isBreak(at);
            at++;
            line = broken ? at : line;
            while (broken && !isBreak(at) && isBlank(at)) {
                text[at] = ' ';
                at++;
            }
        }
        if (flow == 0) {
            indented(true);
        }
    }

    /** Scans a block scalar, whose header (such as {@code |-}) defines its style. */
    private void block() {
        int begin = at;
        toEndOfLine();
        int end = at;
        Matcher header = BLOCK.matcher(CharBuffer.wrap(text, begin, end - begin));
        indented(false);
        if (header.lookingAt() && isEmpty(end, header.group().replaceAll("\\D", ""))) {
            write(begin);
            result.append('"')
                    .append("\\n".repeat(header.group().contains("+") ? emptyLines(end) : 0))
                    .append('"');
            written = begin + header.end();
        }
    }

    /** @param indent the indentation indicator from the block's header, or empty if it has none */
    private boolean isEmpty(int from, String indent) {
        int most = indent.isEmpty() ? Integer.MAX_VALUE : Math.max(parent, 0) + Integer.parseInt(indent);
        int blanks = 0;
        for (int i = from; i < at; i++) {
            blanks = isBreak(i) ? 0 : blanks + 1;
            if (!isBreak(i) && text[i] != ' ' || blanks > most) {
                return false;
            }
        }
        return true;
    }

    /** Counts the empty lines between the line end at {@code from} and the current position. */
    private int emptyLines(int from) {
        int breaks = 0;
        for (int i = from; i < at; i++) {
            boolean both = text[i] == '\r' && i + 1 < text.length && text[i + 1] == '\n';
            breaks += isBreak(i) && !both ? 1 : 0;
        }
        return at < text.length ? breaks : Math.max(0, breaks - 1);
    }

    /**
     * Skips the continuation lines of a scalar, which are indented more than its key.
     *
     * @param folded whether leading whitespace on these lines is insignificant
     */
    private void indented(boolean folded) {
        // A block scalar is always indented, even if it is the whole document.
        int least = folded ? parent : Math.max(parent, 0);
        while (at < text.length) {
            int next = at + 1;
            int first = next;
            while (first < text.length && text[first] == ' ') {
                first++;
            }
            if (!isBreak(first) && first - next <= least) {
                return;
            }
            for (int i = first; folded && !isBreak(i) && isBlank(i); i++) {
                text[i] = ' ';
            }
            at = next;
            line = next;
            toEndOfLine();
        }
    }

    private void toEndOfLine() {
        while (!isBreak(at)) {
            at++;
        }
    }

    /** Whether a document marker ({@code ---} or {@code ...}) starts here. */
    private boolean isMarker() {
        char c = text[at];
        return (c == '-' || c == '.')
                && at + 2 < text.length
                && text[at + 1] == c
                && text[at + 2] == c
                && isBlank(at + 3);
    }

    private boolean isBlank(int index) {
        return isBreak(index) || text[index] == ' ' || text[index] == '\t';
    }

    private boolean isBreak(int index) {
        return index >= text.length || text[index] == '\n' || text[index] == '\r';
    }
}
