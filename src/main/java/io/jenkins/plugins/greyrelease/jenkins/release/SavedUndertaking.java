package io.jenkins.plugins.greyrelease.jenkins.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The stored data of a {@link ManagedRelease}: who asked for what, what was decided since, and how it ended. Everything
 * else is read again from the clusters. It contains no secrets, except those that somebody wrote into a manifest or a
 * configuration, and these only until the end.
 *
 * <p>Written with XStream: class and field names are stored, so never rename them. Field types must pass Jenkins' class
 * filter. Fields that an older version did not write are null.
 */
final class SavedUndertaking {
    /** Also the name of its file. */
    String id;

    /** As {@code Run.getExternalizableId()}. */
    String run;

    /** The step's name. */
    String step;

    String app;

    String namespace;

    /** The step's arguments with the job's defaults, as JSON. */
    String asked;

    /** The same arguments with the names of the chosen clusters. */
    String arguments;

    /**
     * Content of the file that the argument {@code manifest} names; null before it was read, after the end, or without
     * one.
     */
    String manifest;

    /** The rules by which the manifest was read; null: those of an earlier version, which had only its own. */
    String manifestRules;

    /** The files that the argument {@code config} names, as JSON; null as {@link #manifest} is. */
    String config;

    /** Texts that the step has stored by name, such as the digests of its tags, as JSON; null: none. */
    String notes;

    /** ISO 8601. */
    String begun;

    /** The release's id in the clusters; null before it has begun there. */
    String release;

    /** States that were reported and still last, as JSON; null: none. */
    String news;

    /**
     * Whether the run has stored this id or was notified of the end. Otherwise the run asks for the same release again
     * after a restart. Null: written by an earlier version.
     */
    Boolean known;

    /** For a rollback: whether its run was failing when the step started. Null counts as false. */
    Boolean failing;

    /** Who stopped it; null: nobody did. */
    String abortedBy;

    /** ISO 8601; null: it has not ended. */
    String ended;

    /** A {@link io.jenkins.plugins.greyrelease.step.StepOutcome.Status}; null: it has not ended. */
    String status;

    String message;

    /** The message with its code, see {@link Message#store}; null: written by an earlier version. */
    String reason;

    /** As JSON. */
    String result;

    /**
     * Whether this may be the release of a step that begins now: after a restart, a step may have lost the id and ask
     * again.
     */
    boolean isAskedForBy(String otherRun, String otherStep, String otherAsked) {
        boolean forgotten = known == null ? ended == null : !known;
        return forgotten && run.equals(otherRun) && step.equals(otherStep) && asked.equals(otherAsked);
    }

    /** Whether this releases a new version of the app, unlike a rollback. */
    boolean releases(String otherNamespace, String otherApp) {
        return !isRollback() && namespace.equals(otherNamespace) && app.equals(otherApp);
    }

    boolean isRollback() {
        return RollbackArgs.SPEC.name().equals(step);
    }

    /** The outcome, if it has ended. */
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

    /** The clusters by name, in order; before they are chosen, as the step names them. */
    List<String> clusters() {
        Object clusters = givenArguments().get("clusters");
        return clusters instanceof List<?> list
                ? list.stream().map(Object::toString).toList()
                : clusters == null ? List.of() : List.of(clusters.toString());
    }
}
