package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The persistent state of a {@link ManagedRelease}: the request, the decisions made since, and the outcome. Everything
 * else is read from the clusters. It contains no secrets, except any that a user put in a manifest or configuration
 * file, and those are removed when the release ends.
 *
 * <p>Serialized with XStream, so never rename the class or its fields. Field types must pass the Jenkins class filter.
 * Fields that an older version did not write are null.
 */
final class SavedUndertaking {
    /** Also used as the file name. */
    String id;

    /** The {@code Run.getExternalizableId()}. */
    String run;

    /** The step's name. */
    String step;

    String app;

    String namespace;

    /** The step's arguments merged with the job's defaults, as JSON. */
    String asked;

    /** The same arguments, with cluster selectors resolved to names. */
    String arguments;

    /**
     * The content of the {@code manifest} file. Null if there is none, before it is read, and after the release has
     * ended.
     */
    String manifest;

    /**
     * The rules used to parse the manifest. Null if it was saved by an earlier version, which used its own parsing
     * rules.
     */
    String manifestRules;

    /** The {@code config} files as JSON. Null in the same cases as {@link #manifest}. */
    String config;

    /** Named strings that the step has stored, such as the digests of its tags, as JSON. Null if there are none. */
    String notes;

    /** The start time in ISO 8601. */
    String begun;

    /** The release's ID in the clusters. Null until it has started in them. */
    String release;

    /** The ongoing conditions for which a notification was sent, as JSON. Null if there are none. */
    String news;

    /**
     * Whether the run has stored this ID or was notified of the end. If not, the run requests the same release again
     * after a restart. Null if saved by an earlier version.
     */
    Boolean known;

    /** For a rollback, whether its run was failing when the step started. Null means false. */
    Boolean failing;

    /** Who aborted the release, or null if it was not aborted. */
    String abortedBy;

    /** The end time in ISO 8601. Null until the release has ended. */
    String ended;

    /** A {@link io.jenkins.plugins.greyrelease.step.StepOutcome.Status}. Null until the release has ended. */
    String status;

    String message;

    /** The message with its code; see {@link Message#store}. Null if saved by an earlier version. */
    String reason;

    /** The step's result as JSON. */
    String result;

    /**
     * Whether this release may belong to a step that is starting. After a restart, a step may have lost the ID and
     * repeat its request.
     */
    boolean matchesRequest(String otherRun, String otherStep, String otherAsked) {
        boolean unclaimed = known == null ? ended == null : !known;
        return unclaimed && run.equals(otherRun) && step.equals(otherStep) && asked.equals(otherAsked);
    }

    /** Whether this is a release of the given app and not a rollback. */
    boolean releases(String otherNamespace, String otherApp) {
        return !isRollback() && namespace.equals(otherNamespace) && app.equals(otherApp);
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
