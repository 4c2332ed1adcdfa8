package io.jenkins.plugins.greyrelease.manifest;

import java.util.List;

/** Thrown for invalid manifests. The message gives the file, document and line of each problem. */
public final class ManifestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final int MAX_SHOWN = 20;

    /** @param problems at least one, each with its location */
    public ManifestException(List<String> problems) {
        super(text(problems));
    }

    private static String text(List<String> problems) {
        String shown = String.join("\n", problems.subList(0, Math.min(MAX_SHOWN, problems.size())));
        return problems.size() > MAX_SHOWN ? shown + "\n… and " + (problems.size() - MAX_SHOWN) + " more" : shown;
    }
}
