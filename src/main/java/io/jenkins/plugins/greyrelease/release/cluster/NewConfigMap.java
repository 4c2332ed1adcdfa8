package io.jenkins.plugins.greyrelease.release.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.util.Optional;

/**
 * The ConfigMap that the new version reads. It is written when the cluster is locked and before the canary is created,
 * so that no pod misses it and no other release sweeps it away. Whether that was done only this process knows: the next
 * one that is to create the canary writes it again, which changes nothing where it is there.
 */
final class NewConfigMap {
    private final WorkloadStrategy strategy;
    private final Optional<ConfigMap> map;
    private boolean written;

    /** @param map empty: the release brings no configuration, or takes one back */
    NewConfigMap(WorkloadStrategy strategy, Optional<ConfigMap> map) {
        this.strategy = strategy;
        this.map = map;
    }

    /** This action, or the one that has to come first. */
    RolloutAction before(RolloutAction next) {
        if (written || map.isEmpty() || !strategy.introducesTemplate(next)) {
            return next;
        }
        return new RolloutAction.Provide(
                map.get(), "write configmap/" + map.get().getMetadata().getName() + ", which the new version reads");
    }

    /** A write succeeded. */
    void wrote(RolloutAction.Write write) {
        written |= write instanceof RolloutAction.Provide;
    }
}
