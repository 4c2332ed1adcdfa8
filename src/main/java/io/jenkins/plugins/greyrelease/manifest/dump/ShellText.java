package io.jenkins.plugins.greyrelease.manifest.dump;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Builds source text for a POSIX shell. */
final class ShellText {
    private ShellText() {}

    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    static String quoted(List<String> words) {
        return words.stream().map(ShellText::quoted).collect(Collectors.joining(" "));
    }

    /** Returns a command that runs a program as a container runtime would, and never a built-in of the shell. */
    static String program(String quotedWords) {
        return "(exec " + quotedWords + ")";
    }

    /** Reads a script of this package. Comments and indentation are removed, because every pod stores the script. */
    static String script(String name) {
        try (InputStream in = ShellText.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }
}
