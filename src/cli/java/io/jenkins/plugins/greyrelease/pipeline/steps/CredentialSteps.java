package io.jenkins.plugins.greyrelease.pipeline.steps;

import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Placeholders for secrets: a rehearsal has none. */
final class CredentialSteps {

    private CredentialSteps() {}

    /** What stands for a secret; nothing that could work anywhere. */
    static String placeholder(String id, String part) {
        return "rehearsal-" + id.replaceAll("[^\\w.-]", "-") + (part.isEmpty() ? "" : "-" + part);
    }

    /** Tells once that a build needs credentials. */
    static void assume(StepContext context, String id) {
        if (context.build().shared(Assumed.class, Assumed::new).ids.add(id)) {
            context.log("assumed: Jenkins has the credentials '" + id + "'");
        }
    }

    private static final class Assumed {
        private final Set<String> ids = new HashSet<>();
    }

    /** Whether that is what stands for a secret, or for a file with one. */
    static boolean isPlaceholder(String text) {
        return text.startsWith("rehearsal-");
    }

    /** The variables that {@code NAME = credentials('id')} makes, whatever the kind. */
    static Map<String, String> environment(String name, String id) {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(name, placeholder(id, ""));
        variables.put(name + "_USR", placeholder(id, "user"));
        variables.put(name + "_PSW", placeholder(id, "password"));
        return variables;
    }
}
