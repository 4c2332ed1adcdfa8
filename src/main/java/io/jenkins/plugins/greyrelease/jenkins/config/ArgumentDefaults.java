package io.jenkins.plugins.greyrelease.jenkins.config;

import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.image.BuildImageArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.LinkedHashMap;
import java.util.Map;

/** Adds the job's defaults to a step's arguments. */
final class ArgumentDefaults {
    private ArgumentDefaults() {}

    /**
     * Fills in the job's defaults for the parameters that were not given. The default for {@code batches} is not
     * applied to rollbacks. Unless a rollback specifies its own batches, it should roll back all pods at once.
     *
     * @param defaults the job's defaults by parameter name; a value is null if the job sets no default
     * @param given the explicit arguments by parameter name; null or a blank string counts as not given
     */
    static Map<String, Object> merge(StepSpec step, Map<String, ?> defaults, Map<String, Object> given) {
        Map<String, Object> all = new LinkedHashMap<>();
        for (String name : step.names()) {
            Object value = defaults.get(name);
            boolean batchesOfRollback = name.equals("batches") && !ReleaseRequest.isNew(step);
            if (value != null && !batchesOfRollback) {
                // The app of buildImage is part of a repository name.
                boolean isImageName = name.equals("app") && step.equals(BuildImageArgs.SPEC);
                all.put(name, isImageName ? AppName.of(value.toString()).name() : value);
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
