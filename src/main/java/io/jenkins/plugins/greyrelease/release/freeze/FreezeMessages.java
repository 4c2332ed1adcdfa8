package io.jenkins.plugins.greyrelease.release.freeze;

import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The messages that report a freeze to the owner of a release. */
public final class FreezeMessages {

    private FreezeMessages() {}

    /** The message of the event that starts a wait. */
    public static Message waiting(Message reason) {
        return Message.of(
                "freeze.waiting",
                "the cluster is frozen: {0}. The release continues when the freeze ends. You can still roll back",
                reason);
    }

    /** Whether a pause is a wait for a freeze, which no command can end. */
    public static boolean isWaiting(Message pause) {
        return pause.code().equals("freeze.waiting");
    }

    /**
     * Explains a rejection. Clusters that have the same freeze share a line.
     *
     * @param frozen the reason for each frozen cluster; not empty
     */
    public static Message rejection(ReleaseSpec spec, Map<String, Message> frozen) {
        List<Message> lines = new ArrayList<>(byReason(frozen));
        if (spec.isRollback()) {
            lines.add(Message.of(
                    "freeze.newer",
                    "This rollback counts as a release, because its target is newer than the running version"));
        }
        lines.add(Message.of(
                "freeze.advice",
                "Try again when the freeze has ended. In an emergency, use the step freezeOverride, or run: grey freeze override --app {0} --reason TEXT",
                spec.namespace() + "/" + spec.workload().kind().app(spec.app())));
        return Message.lines(lines);
    }

    /** Returns one message for each distinct reason, with the clusters that it applies to. */
    public static List<Message> byReason(Map<String, Message> frozen) {
        Map<Message, List<String>> clusters = new LinkedHashMap<>();
        frozen.forEach((cluster, reason) ->
                clusters.computeIfAbsent(reason, none -> new ArrayList<>()).add(cluster));
        return clusters.entrySet().stream()
                .map(each -> Message.of(
                        "freeze.in-clusters",
                        "releases are frozen in {0}: {1}",
                        String.join(", ", each.getValue()),
                        each.getKey()))
                .toList();
    }
}
