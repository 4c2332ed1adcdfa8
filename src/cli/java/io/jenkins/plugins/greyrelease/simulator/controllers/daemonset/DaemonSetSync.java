package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatusBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.Expectations;
import java.util.ArrayList;
import java.util.List;

/** The writes of one sync of a DaemonSet. */
final class DaemonSetSync {
    private final SimulatedApi api;
    private final DaemonSet set;
    private final DaemonIndex index;

    DaemonSetSync(SimulatedApi api, DaemonSet set, DaemonIndex index) {
        this.api = api;
        this.set = set;
        this.index = index;
    }

    /** Stops creating pods at the first rejection, so that an exhausted quota causes only one failed request. */
    void changePods(Expectations expectations) {
        String key = ControllerCache.key(set);
        DaemonPlan plan = DaemonPlan.of(index);
        List<String> deleted = new ArrayList<>();
        int created = 0;
        try {
            for (Pod pod : plan.deletions()) {
                api.deleteIfPresent(DaemonSetController.WHO, Kind.POD, pod);
                deleted.add(pod.getMetadata().getUid());
            }
            for (String node : plan.creations()) {
                api.create(DaemonSetController.WHO, Kind.POD, index.template().pod(node));
                created++;
            }
        } finally {
            // No event can arrive during a sync, so it is safe to record the expectations after the requests.
            expectations.expect(key, created, deleted);
        }
    }

    void writeStatus(Long observedGeneration, int collisions) {
        DaemonSetStatus status = new DaemonSetStatusBuilder()
                .withObservedGeneration(observedGeneration)
                .withDesiredNumberScheduled(index.count(NodeTrait.DESIRED))
                .withCurrentNumberScheduled(index.count(NodeTrait.SCHEDULED))
                .withNumberMisscheduled(index.count(NodeTrait.MISSCHEDULED))
                .withNumberReady(index.count(NodeTrait.READY))
                .withUpdatedNumberScheduled(omitZero(index.count(NodeTrait.UPDATED)))
                .withNumberAvailable(omitZero(index.count(NodeTrait.AVAILABLE)))
                .withNumberUnavailable(omitZero(index.count(NodeTrait.DESIRED) - index.count(NodeTrait.AVAILABLE)))
                .withCollisionCount(omitZero(collisions))
                .build();
        if (!status.equals(set.getStatus())) {
            api.updateStatus(DaemonSetController.WHO, Kind.DAEMON_SET, ObjectShape.with(set, "status", status));
        }
    }

    private static Integer omitZero(int count) {
        return count == 0 ? null : count;
    }
}
