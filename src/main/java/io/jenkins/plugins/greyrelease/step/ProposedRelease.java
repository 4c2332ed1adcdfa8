package io.jenkins.plugins.greyrelease.step;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The release of one app that a step proposes. */
public final class ProposedRelease {
    private static final String NAMESPACE = "namespace";
    private static final String CLUSTERS = "clusters";
    private static final String BATCHES = "batches";
    private static final String FAIL_ON_UNSTABLE = CheckParameters.FAIL_ON_UNSTABLE.name();

    private ProposedRelease() {}

    /**
     * The arguments of {@code canaryBatch} that bring it.
     *
     * @param own the arguments of the step that proposes it: those that {@code canaryBatch} also has apply to the
     *     release
     * @param app {@code cart}, or {@code shop/cart} for one of another namespace
     * @param patch for the app's manifest
     */
    public static Map<String, Object> of(ArgumentReader own, String app, Map<String, Object> patch) {
        int slash = app.indexOf('/');
        Map<String, Object> arguments = new LinkedHashMap<>();
        arguments.put("app", app.substring(slash + 1));
        arguments.put(
                NAMESPACE,
                slash > 0 ? app.substring(0, slash) : own.text(NAMESPACE).orElse("default"));
        if (own.has(CLUSTERS)) {
            arguments.put(CLUSTERS, own.value(CLUSTERS));
        }
        arguments.put(BATCHES, own.has(BATCHES) ? own.value(BATCHES) : new ArrayList<>(List.of(1, "rest")));
        if (own.has(FAIL_ON_UNSTABLE)) {
            arguments.put(FAIL_ON_UNSTABLE, own.value(FAIL_ON_UNSTABLE));
        }
        arguments.put("patch", patch);
        return arguments;
    }
}
