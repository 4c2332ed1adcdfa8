package io.jenkins.plugins.greyrelease;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Enforces style rules, such as method size and banned words. Each violation names its file and line. */
class TidyTest {

    private static final int MAX_METHOD_LINES = 60;
    private static final int MAX_PARAMETERS = 6;

    /** Matches a formatted method or constructor declaration up to its parameter list. */
    private static final Pattern METHOD_START = Pattern.compile(
            "^( {4,12})(?:@\\w+ )?(?:(?:public|protected|private|static|final|abstract|synchronized|default) )*"
                    + "(?:<[^(]+> )?(?:[\\w.<>\\[\\], ?]+ )?\\w+\\((.*)$");

    /** Matches a comment that exceeds column 120. The formatter wraps code at that column, but not comments. */
    private static final Pattern WIDE = Pattern.compile("\\A(?=.{121})\\s*(//|\\*|/\\*\\*)");

    private static final Pattern BANNED = Pattern.compile("Thread\\.sleep|TODO|FIXME|XXX|printStackTrace\\(\\)");

    private static final Pattern SHORT_WAIT = Pattern.compile(
            "\\b(get|await|waitFor|poll|tryAcquire|awaitTermination|orTimeout)\\([^()]*\\d, (TimeUnit|SECONDS)"
                    + "|\\.join\\(\\d|@Timeout|assertTimeout");

    @Test
    void methodsAreShortAndTakeFewParameters() throws IOException {
        List<String> violations = new ArrayList<>();
        for (Path file : sources()) {
            violations.addAll(methodViolations(file.toString(), Files.readAllLines(file)));
        }
        assertThat(violations).isEmpty();
    }

    /** A timeout of a few seconds fails on a busy machine. Use TestTimeout.MINUTES instead. */
    @Test
    void testsUseNoShortTimeouts() throws IOException {
        assertThat(linesWith(SHORT_WAIT, "src/test")).isEmpty();
    }

    @Test
    void sourcesContainNoBannedMarkersOrCalls() throws IOException {
        assertThat(linesWith(BANNED, "src")).isEmpty();
    }

    @Test
    void commentsEndAtColumn120() throws IOException {
        assertThat(linesWith(WIDE, "src")).isEmpty();
    }

    private static List<String> linesWith(Pattern pattern, String directory) throws IOException {
        List<String> found = new ArrayList<>();
        Matcher matcher = pattern.matcher("");
        for (Path file : sources()) {
            if (!file.startsWith(directory)) {
                continue;
            }
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (matcher.reset(lines.get(i)).find()
                        && !file.endsWith("TidyTest.java")
                        && !file.endsWith("ArchitectureTest.java")) {
                    found.add(file + ":" + (i + 1) + ": " + lines.get(i).trim());
                }
            }
        }
        return found;
    }

    @Test
    void longMethodsAndLongParameterListsAreDetected() {
        List<String> lines = new ArrayList<>(
                List.of("    void tooMany(int a, int b, int c, int d, int e, int f, int g) {", "    }"));
        lines.add("    void tooLong() {");
        for (int i = 0; i < MAX_METHOD_LINES; i++) {
            lines.add("        work();");
        }
        lines.add("    }");
        assertThat(methodViolations("A.java", lines))
                .containsExactly("A.java:1: 7 parameters, at most 6", "A.java:3: method of 62 lines, at most 60");
    }

    static List<String> methodViolations(String file, List<String> lines) {
        List<String> violations = new ArrayList<>();
        for (int start = 0; start < lines.size(); start++) {
            Matcher matcher = METHOD_START.matcher(lines.get(start));
            if (!lines.get(start).contains("(")
                    || lines.get(start).endsWith(";")
                    // The signature of a deprecated method is part of the extension API, and cannot change.
                    || start > 0 && lines.get(start - 1).endsWith("@Deprecated")
                    || lines.get(start).contains(" record ")
                    || lines.get(start).contains(" new ")
                    || lines.get(start).contains(" return ")
                    || lines.get(start).contains("->")
                    || !matcher.matches()) {
                continue;
            }
            String indent = matcher.group(1);
            StringBuilder head = new StringBuilder(matcher.group(2));
            int open = start;
            while (open < lines.size() - 1
                    && !lines.get(open).endsWith("{")
                    && !lines.get(open).endsWith(";")) {
                head.append(lines.get(++open));
            }
            if (!lines.get(open).endsWith("{")) {
                continue;
            }
            int parameters = parameters(head.toString());
            if (parameters > MAX_PARAMETERS) {
                violations.add(file + ":" + (start + 1) + ": " + parameters + " parameters, at most " + MAX_PARAMETERS);
            }
            int end = open;
            while (end < lines.size() - 1 && !lines.get(end).equals(indent + "}")) {
                end++;
            }
            if (end - start + 1 > MAX_METHOD_LINES) {
                violations.add(file + ":" + (start + 1) + ": method of " + (end - start + 1) + " lines, at most "
                        + MAX_METHOD_LINES);
            }
        }
        return violations;
    }

    private static int parameters(String head) {
        int depth = 0;
        int count = head.startsWith(")") ? 0 : 1;
        for (char c : head.toCharArray()) {
            if (c == '<' || c == '(') {
                depth++;
            } else if (c == '>') {
                depth--;
            } else if (c == ')' && depth-- == 0) {
                return count;
            } else if (c == ',' && depth == 0) {
                count++;
            }
        }
        return count;
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            return files.filter(f -> f.toString().matches("src/(main|cli|test)/java/.*\\.java"))
                    .sorted()
                    .toList();
        }
    }
}
