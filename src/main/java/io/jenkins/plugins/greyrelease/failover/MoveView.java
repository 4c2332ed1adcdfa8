package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A live read of an app in the clusters of its transfers.
 *
 * @param sites by cluster; omits clusters that are confirmed to be shut down
 * @param available the available pods in each receiver
 */
record MoveView(SortedMap<String, AppSite> sites, Map<String, Integer> available) {

    Optional<AppSite> giver(Transfer transfer) {
        return Optional.ofNullable(sites.get(transfer.giver()));
    }

    /** The same view after a write to a Deployment. */
    MoveView with(String cluster, Deployment written) {
        SortedMap<String, AppSite> changed = new TreeMap<>(sites);
        changed.put(cluster, new AppSite(cluster, written, sites.get(cluster).hpa()));
        return new MoveView(changed, available);
    }

    AppSite receiver(Transfer transfer) {
        return sites.get(transfer.receiver());
    }
}
