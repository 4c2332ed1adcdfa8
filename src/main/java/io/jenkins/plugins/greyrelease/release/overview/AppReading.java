package io.jenkins.plugins.greyrelease.release.overview;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.state.AppRecord;
import io.jenkins.plugins.greyrelease.release.state.RecordedEvent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.WorkloadRevision;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of one app in one cluster.
 *
 * @param stable the app's regular workload, as opposed to the canary
 * @param canary the release's canary workload
 * @param owner the holder of the app's Lease
 * @param record the app's release record in this cluster
 * @param failing the pods that are not ready
 * @param origin the revision of the old pods, if the workload is held
 * @param inPlace the pods by version, if the workload is a locked StatefulSet or DaemonSet
 */
public record AppReading(
        HasMetadata stable,
        Optional<HasMetadata> canary,
        ReleaseOwner owner,
        AppRecord record,
        List<FailingPod> failing,
        Optional<WorkloadRevision> origin,
        Optional<InPlaceProgress> inPlace) {
    public AppReading {
        failing = List.copyOf(failing);
    }

    public AppKey key() {
        return AppKey.of(stable);
    }

    public WorkloadKind kind() {
        return WorkloadKind.of(stable).orElseThrow();
    }

    /** Returns the batch that has started last, or 0. */
    int batch() {
        return Workloads.batch(stable, canary);
    }

    /** Returns the ID of the release that has locked the app, or an empty string if there is none. */
    public String release() {
        return Workloads.label(stable, ReleaseLabels.RELEASE);
    }

    /** Returns the recorded events of the release that has locked the app. */
    List<RecordedEvent> events() {
        return record.of(release());
    }

    /** Returns the images of the stable workload. For a held workload, these are the images of its old pods. */
    List<String> images() {
        return PodImages.of(origin.map(WorkloadRevision::template).orElseGet(() -> WorkloadFields.template(stable)));
    }

    /** Whether the release of the other app has locked this workload. */
    boolean follows(AppReading other) {
        return release().equals(other.release())
                && other.key().equals(new AppKey(key().namespace(), Workloads.label(stable, ReleaseLabels.LEADER)));
    }
}
