package io.jenkins.plugins.greyrelease.events;

import java.math.BigInteger;
import java.util.regex.Pattern;

/** Orders the resourceVersions of one kind in one cluster. The API server issues them as increasing integers. */
final class ResourceVersions {
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    private ResourceVersions() {}

    /** Whether the first version is known to be newer. False if either is not a number. */
    static boolean isNewer(String version, String than) {
        return NUMBER.matcher(version).matches()
                && NUMBER.matcher(than).matches()
                && new BigInteger(version).compareTo(new BigInteger(than)) > 0;
    }
}
