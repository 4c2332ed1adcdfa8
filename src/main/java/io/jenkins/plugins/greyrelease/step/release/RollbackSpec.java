package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.optional;
import static io.jenkins.plugins.greyrelease.step.StepSpec.Parameter.required;

import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import java.util.List;
import java.util.Optional;

/** {@code rollback}'s name and parameters. */
public final class RollbackSpec {
    /** Rolls an app back to an earlier version. */
    public static final StepSpec ROLLBACK = new StepSpec(
            "rollback",
            "Returns an app to an earlier version: a release of the old template.",
            Optional.empty(),
            List.of(
                    required("app", Type.TEXT, "Name of the Deployment."),
                    optional("namespace", Type.TEXT, "default", "Where the Deployment lives, in every cluster."),
                    optional(
                            "clusters",
                            Type.TEXTS,
                            "all that run the app, the last one first",
                            "Names or 'label:value', in order."),
                    optional("to", Type.TEXT, "the version before this one", "A revision's number, or its image."),
                    optional(
                            "release",
                            Type.TEXT,
                            "a failing run of a job that releases the app undoes only its own release",
                            "The id of a release, as canaryBatch returns it. Undoes that release in the clusters where it is still in place, and changes nothing elsewhere."),
                    optional("batches", Type.BATCHES, "100%", "Sizes in order; all at once if not given."),
                    ReleaseParameters.SPREAD,
                    ReleaseParameters.MAX_PARALLEL,
                    ReleaseParameters.SUPERSEDE,
                    ReleaseParameters.WITHOUT),
            false);

    private RollbackSpec() {}

    /** Whether this is {@code rollback}'s {@code release}, the only parameter for which null differs from absent. */
    public static boolean isRelease(String step, String parameter) {
        return step.equals(ROLLBACK.name()) && parameter.equals("release");
    }
}
