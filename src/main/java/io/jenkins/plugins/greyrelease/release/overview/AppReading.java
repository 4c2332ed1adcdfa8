package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Optional;

/**
 * One app in one cluster, as the cluster shows it.
 *
 * @param stable the app's own workload
 * @param canary the release's second one
 * @param driver who holds the app's Lease
 * @param record of the app in this cluster
 * @param failing pods that are not ready
 */
public record AppReading(
        HasMetadata stable, Optional<HasMetadata> canary, Driver driver, AppRecord record, List<FailingPod> failing) {
    public AppReading {
        failing = List.copyOf(failing);
    }

    public AppKey key() {
        return AppKey.of(stable);
    }

    /** Id of the release that has locked it; empty: none has. */
    public String release() {
        return Workloads.label(stable, ReleaseLabels.RELEASE);
    }

    /** What the record says of that release. */
    List<RecordedEvent> events() {
        return record.of(release());
    }
}
