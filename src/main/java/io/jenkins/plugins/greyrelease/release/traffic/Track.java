package io.jenkins.plugins.greyrelease.release.traffic;

import java.util.Locale;

/** The two versions of an app during a release, as stored in the label {@code grey-release/track}. */
public enum Track {
    STABLE,
    CANARY;

    /** The label's value. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
