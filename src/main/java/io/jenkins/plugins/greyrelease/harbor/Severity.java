package io.jenkins.plugins.greyrelease.harbor;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Harbor's severity levels for vulnerabilities, in ascending order. */
public enum Severity {
    NONE,
    NEGLIGIBLE,
    LOW,
    MEDIUM,
    HIGH,
    CRITICAL;

    /** Parses Harbor's name for a severity; empty for {@code Unknown} and any unrecognized name. */
    static Optional<Severity> of(String word) {
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst();
    }

    /** The lower-case name, such as {@code high}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
