package io.jenkins.plugins.greyrelease.release.version;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Tells a rollback to an older version from one to a newer version. Revision numbers cannot, because Kubernetes gives a
 * restored revision the highest number.
 */
public final class VersionOrder {

    private VersionOrder() {}

    /**
     * Whether {@code target} was released after {@code running}. If the record does not know both versions, the target
     * counts as newer only if it was rolled back.
     *
     * @param events the lines of the cluster's release record
     */
    public static boolean isNewer(
            PodTemplateSpec target, PodTemplateSpec running, RevisionHistory history, String events) {
        List<String> order = oldestFirst(events);
        int targetIndex = order.indexOf(TemplateHash.of(target));
        int runningIndex = order.indexOf(TemplateHash.of(running));
        if (targetIndex >= 0 && runningIndex >= 0) {
            return targetIndex > runningIndex;
        }
        RecordedRollbacks rollbacks = new RecordedRollbacks(Map.of(history.cluster(), events));
        ImageKeys imageKeys = new AppVersions(List.of(history)).imageKeys();
        return history.all()
                .filter(each -> TemplateHash.same(each.template(), target))
                .anyMatch(each -> rollbacks.isRolledBack(history, each, imageKeys));
    }

    /** Returns the template hashes in the order in which they were last released. Rollbacks do not change it. */
    private static List<String> oldestFirst(String events) {
        List<String> order = new ArrayList<>();
        RecordedEvent.all(events).stream()
                .flatMap(event -> ReleaseStartDetails.in(event).stream())
                .filter(start -> !start.back())
                .forEach(start -> {
                    if (!order.contains(start.fromTemplate())) {
                        order.add(start.fromTemplate());
                    }
                    order.remove(start.toTemplate());
                    order.add(start.toTemplate());
                });
        return order;
    }
}
