package io.jenkins.plugins.greyrelease.cli.dump;

import java.util.regex.Pattern;

/**
 * A file in the dump volume of a pod.
 *
 * @param name the file's name, which is safe to use in a local path and to print
 */
public record DumpFile(DumpPod pod, String name, long bytes) {
    static final Pattern SAFE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,252}");

    public DumpFile {
        if (!SAFE_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("not a safe file name: " + name);
        }
    }

    public String describe() {
        return name + " of " + pod.describe();
    }
}
