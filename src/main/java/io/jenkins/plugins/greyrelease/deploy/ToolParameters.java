package io.jenkins.plugins.greyrelease.deploy;

import edu.umd.cs.findbugs.annotations.CheckForNull;

/** Recognises the step arguments that must not be displayed, because chart values and commands can contain secrets. */
public final class ToolParameters {
    private ToolParameters() {}

    /** The single words that {@code gitops} also accepts are not confidential. */
    public static boolean isConfidential(String parameter, @CheckForNull Object value) {
        return value != null
                && switch (parameter) {
                    case "helm", "deploy" -> true;
                    case "gitops" -> !value.toString().strip().matches("\\w*");
                    default -> false;
                };
    }
}
