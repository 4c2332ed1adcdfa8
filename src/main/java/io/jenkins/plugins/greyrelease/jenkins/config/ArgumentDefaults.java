package io.jenkins.plugins.greyrelease.jenkins.config;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.LinkedHashMap;
import java.util.Map;

/** Completes a step's arguments with the job's defaults. */
final class ArgumentDefaults {
    private ArgumentDefaults() {}

    /**
     * Merges the given arguments with the job's defaults for the step's other parameters. The default batches apply
     * only to releases, because a rollback without batches should roll back all pods at once, as fast as possible.
     *
     * @param defaults by parameter name; null if the job sets no default
     * @param given by parameter name; null or a blank string counts as not given
     */
    static Map<String, Object> merge(StepSpec step, Map<String, ?> defaults, Map<String, Object> given) {
        Map<String, Object> all = new LinkedHashMap<>();
        for (String name : step.names()) {
            Object value = defaults.get(name);
            boolean batchesOfRollback = name.equals("batches") && !step.name().equals(StepCatalog.CANARY_BATCH.name());
            if (value != null && !batchesOfRollback) {
                all.put(name, value);
            }
        }
        given.forEach((name, value) -> {
            boolean blank = value == null
                    || value instanceof CharSequence text && text.toString().isBlank();
            if (!blank) {
                all.put(name, value);
            } else {
                all.putIfAbsent(name, value);
            }
        });
        return all;
    }
}
