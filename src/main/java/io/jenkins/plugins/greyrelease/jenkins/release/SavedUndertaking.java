package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.deploy.ToolParameters;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The persistent state of a {@link ManagedRelease}: the request, later decisions such as an abort, and the outcome. All
 * other state is read from the clusters. The saved state contains secrets only if a user put them in a configuration
 * file, in a manifest outside a Secret, in chart values or in a command. Those are removed when the release ends.
 *
 * <p>Serialized with XStream, so never rename the class or its fields. Field types must pass the Jenkins class filter.
 * Fields that an older plugin version did not write are null.
 */
final class SavedUndertaking {
    /** The ID of the managed release, which is also used as the file name. */
    String id;

    /** The {@code Run.getExternalizableId()}. */
    String run;

    /** The step's name. */
    String step;

    String app;

    String namespace;

    /** The step's arguments merged with the job's defaults, as JSON. */
    String asked;

    /** The arguments from {@link #asked}, with cluster selectors resolved to cluster names. */
    String arguments;

    /**
     * The content of the {@code manifest} file. Null if the step has no manifest, if the file has not been read yet, or
     * if the release has ended.
     */
    String manifest;

    /**
     * Identifies the set of rules by which the manifest is parsed. Null if an earlier plugin version saved this
     * release; that version used different rules.
     */
    String manifestRules;

    /**
     * The files of a {@code manifest} path that differs by cluster, as JSON that maps each path to its content. For
     * {@code manifests} and {@code kustomize}, the content is {@code ManifestSet.storable()}. Null in
     * the same cases as {@link #manifest}.
     */
    String manifests;

    /** The {@code config} files as JSON. Null in the same cases as {@link #manifest}. */
    String config;

    /**
     * Named strings that the step has stored, as JSON. An example is the digest to which an image tag was resolved.
     * Null if the step has stored nothing.
     */
    String notes;

    /** The start time in ISO 8601. */
    String begun;

    /** The release ID that is used in the clusters. Null until the release has started in a cluster. */
    String release;

    /** The ongoing conditions that have already been reported in a notification, as JSON. Null if there are none. */
    String news;

    /**
     * Whether the run has stored this release's ID, or has been notified that the release ended. If neither has
     * happened, the run's step repeats its request for this release after a restart. Null if an earlier plugin version
     * saved this release.
     */
    Boolean known;

    /** For a rollback, whether the Jenkins run was already failing when the step started. Null means false. */
    Boolean failing;

    /** Who aborted the release, or null if it was not aborted. */
    String abortedBy;

    /** The end time in ISO 8601. Null until the release has ended. */
    String ended;

    /** A {@link io.jenkins.plugins.greyrelease.step.StepOutcome.Status}. Null until the release has ended. */
    String status;

    String message;

    /**
     * The outcome message together with its message code; see {@link Message#store}. Null if an earlier plugin version
     * saved this release.
     */
    String reason;

    /** The step's result as JSON. */
    String result;

    /**
     * Whether a step that is now starting could be the step that originally requested this release. A step repeats its
     * request if it lost the release's ID in a restart.
     */
    boolean matchesRequest(String otherRun, String otherStep, String otherAsked) {
        boolean unclaimed = known == null ? ended == null : !known;
        return unclaimed
                && run.equals(otherRun)
                && step.equals(otherStep)
                && asked.equals(ended == null ? otherAsked : masked(otherAsked));
    }

    /** Removes chart values and commands, including those in a saved plan. Call when the release has ended. */
    void discardToolArguments() {
        asked = masked(asked);
        arguments = masked(arguments);
        Map<String, Object> kept = new LinkedHashMap<>(JsonMaps.read(notes));
        if (kept.remove(ReleaseEnvironment.PLAN) != null) {
            notes = JsonMaps.write(kept);
        }
    }

    private static String masked(String json) {
        Map<String, Object> given = JsonMaps.read(json);
        Map<String, Object> masked = given.containsKey("stages")
                ? ReleaseGroupArgs.withMembers(given, SavedUndertaking::masked)
                : masked(given);
        return masked.equals(given) ? json : JsonMaps.write(masked);
    }

    private static Map<String, Object> masked(Map<String, Object> given) {
        Map<String, Object> masked = new LinkedHashMap<>(given);
        masked.replaceAll((name, value) -> ToolParameters.isConfidential(name, value) ? Redaction.HIDDEN : value);
        return masked;
    }

    /** Whether this is a release of the given app and not a rollback. */
    boolean releases(String otherNamespace, String otherApp) {
        return !isRollback()
                && namespace.equals(otherNamespace)
                && group().map(group -> group.includes(otherApp)).orElse(app.equals(otherApp));
    }

    /** Returns the layout if the step is {@code releaseGroup}. */
    Optional<GroupLayout> group() {
        return ReleaseGroupArgs.SPEC.name().equals(step)
                ? Optional.of(ReleaseGroupArgs.layoutOf(givenArguments()))
                : Optional.empty();
    }

    /** Returns the release ID that an app's labels and record have. Call only after the release has started. */
    String releaseOf(String otherApp) {
        return group().map(group -> group.memberId(release, otherApp)).orElse(release);
    }

    boolean isRollback() {
        return RollbackArgs.SPEC.name().equals(step);
    }

    /** Returns the outcome. Call only after the release has ended. */
    StepOutcome outcome() {
        return new StepOutcome(
                StepOutcome.Status.valueOf(status),
                Message.load(reason, Collections.singletonList(message)).get(0),
                JsonMaps.read(result),
                false);
    }

    /** The arguments by name. */
    Map<String, Object> givenArguments() {
        return JsonMaps.read(arguments);
    }

    /** Returns the cluster names in order, or the step's selectors if they have not been resolved yet. */
    List<String> clusters() {
        Object clusters = givenArguments().get("clusters");
        return clusters instanceof List<?> list
                ? list.stream().map(Object::toString).toList()
                : clusters == null ? List.of() : List.of(clusters.toString());
    }
}
