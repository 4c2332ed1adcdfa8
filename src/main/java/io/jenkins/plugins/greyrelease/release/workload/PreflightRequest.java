package io.jenkins.plugins.greyrelease.release.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import java.util.List;
import java.util.Optional;

/**
 * The release that preflight checks in one cluster.
 *
 * @param spec the specification resolved for this cluster, see {@link ImageSources#in}
 * @param release the ID that a new release would have
 * @param traffic the kinds of objects in which traffic can be split
 */
public record PreflightRequest(
        FleetMember member, ReleaseSpec spec, String release, ImageSources images, TrafficBackends traffic) {

    public Cluster cluster() {
        return member.cluster();
    }

    public PreflightResult refused(Optional<? extends HasMetadata> stable, List<String> problems) {
        return new PreflightResult.Refused(member.name(), problems, stable);
    }
}
