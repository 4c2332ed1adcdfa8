package io.jenkins.plugins.greyrelease.release;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The format of an app's user IDs, which determines how a share of the users is selected. */
public enum UserIds {
    /** IDs end in decimal digits. */
    DECIMAL,
    /** IDs end in hexadecimal digits, as UUIDs do. */
    HEXADECIMAL,
    /** Arbitrary strings, such as e-mail addresses. Proxies hash them with a script. */
    TEXT;

    /** Returns the option value that users write. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses an option value. */
    public static Optional<UserIds> of(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
}
