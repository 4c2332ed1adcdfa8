package io.jenkins.plugins.greyrelease.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of this program, and the commit from which it was built. The build writes both to a resource. */
public record BuildInfo(String version, String commit) {
    private static final String UNKNOWN = "unknown";

    public static BuildInfo current() {
        Properties build = new Properties();
        try (InputStream file = BuildInfo.class.getResourceAsStream("build.properties")) {
            if (file != null) {
                build.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the version of Grey Release", e);
        }
        String commit = build.getProperty("commit", "");
        // A build from a source archive has no Git repository.
        return new BuildInfo(
                build.getProperty("version", UNKNOWN), commit.matches("[0-9a-f]+(-dirty)?") ? commit : UNKNOWN);
    }

    @Override
    public String toString() {
        return version + " (commit " + commit + ")";
    }
}
