package io.jenkins.plugins.greyrelease.harbor;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How bad a vulnerability is, in Harbor's words, from harmless to worst. */
public enum Severity {
    NONE,
    NEGLIGIBLE,
    LOW,
    MEDIUM,
    HIGH,
    CRITICAL;

    /** Reads Harbor's word; empty for {@code Unknown} and others: nobody knows how bad that is. */
    static Optional<Severity> of(String word) {
        return Stream.of(values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst();
    }

    /** As people write it: {@code high}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
