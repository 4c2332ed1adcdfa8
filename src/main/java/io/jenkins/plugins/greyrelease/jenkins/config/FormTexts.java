package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Normalizes texts that people type into forms. */
final class FormTexts {
    private FormTexts() {}

    /** Without blanks around it; null if nothing is left. */
    static @CheckForNull String orNull(@CheckForNull String text) {
        return text == null || text.isBlank() ? null : text.strip();
    }

    /** As {@link #orNull}, but hides a password in an address, since wrong entries are stored and shown too. */
    static @CheckForNull String address(@CheckForNull String text) {
        String address = orNull(text);
        return address == null ? null : FleetReader.withoutSecrets(address);
    }

    /** The words of a text, with commas or blanks between them. */
    static List<String> words(String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split("[,\\s]+"))
                        .filter(word -> !word.isEmpty())
                        .toList();
    }

    /** Names that may have blanks in them, with commas between them. */
    static List<String> names(String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split("[,\\r\\n]+"))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList();
    }

    /** The list without nulls, which files written by hand and scripts may have. */
    static <T> List<T> present(Collection<T> all) {
        return all == null ? List.of() : all.stream().filter(Objects::nonNull).toList();
    }

    /** The words of all texts; a form sends a list in one text. */
    static List<String> words(Collection<String> texts) {
        return present(texts).stream().flatMap(text -> words(text).stream()).toList();
    }
}
