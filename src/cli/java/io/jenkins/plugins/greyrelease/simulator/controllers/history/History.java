package io.jenkins.plugins.greyrelease.simulator.controllers.history;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;

/**
 * The revisions of one StatefulSet or DaemonSet.
 *
 * @param latest the revision of the current pod template
 * @param older the other revisions, oldest first
 * @param collisions the value for {@code status.collisionCount}
 */
public record History(Revision latest, List<Revision> older, int collisions) {
    /** The pod label that identifies the revision. */
    public static final String POD_LABEL = "controller-revision-hash";

    public History {
        older = List.copyOf(older);
    }

    /** The pod's revision label, or an empty string. */
    public static String revisionOf(Pod pod) {
        return pod.getMetadata().getLabels().getOrDefault(POD_LABEL, "");
    }

    public Optional<Revision> findOlder(String name) {
        return older.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
