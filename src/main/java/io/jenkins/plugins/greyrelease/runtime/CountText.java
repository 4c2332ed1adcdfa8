package io.jenkins.plugins.greyrelease.runtime;

/** Formats counts in English. */
public final class CountText {
    private CountText() {}

    /** Formats {@code 1 pod} or {@code 3 pods}. Only for nouns whose plural adds an 's'. */
    public static String of(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Formats {@code once} or {@code 3 times}. */
    public static String times(int count) {
        return count == 1 ? "once" : count + " times";
    }
}
