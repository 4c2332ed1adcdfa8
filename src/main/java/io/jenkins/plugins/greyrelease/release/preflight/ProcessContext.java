package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.informer.Informers;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.function.Supplier;

/**
 * The dependencies shared by all releases of one process.
 *
 * @param fleets supplies the current cluster configuration
 * @param registries supplies the current configuration of the image registries
 * @param holder identifies this process in Leases: controller URL, run, and a nonce
 * @param proof lets another process on this machine take over the Leases as soon as this process has exited
 * @param strategies the release logic for each workload kind
 */
public record ProcessContext(
        Supplier<Fleet> fleets,
        Supplier<Registries> registries,
        Scheduler scheduler,
        Ids ids,
        Informers informers,
        Extensions extensions,
        String holder,
        ProcessProof proof,
        Strategies strategies,
        Deployer deployer) {

    /** Returns the context for a release whose step has this deployer. */
    public ProcessContext with(Deployer own) {
        return new ProcessContext(
                fleets, registries, scheduler, ids, informers, extensions, holder, proof, strategies, own);
    }

    public WorkloadStrategy strategy(ReleaseSpec spec) {
        return strategies.of(spec.workload().kind());
    }

    public WorkloadStrategy strategy(RolloutSettings settings) {
        return strategies.of(settings.workload().kind());
    }

    public Fleet fleet() {
        return fleets.get();
    }

    /** Returns the backends that can split traffic. */
    public TrafficBackends traffic() {
        return new TrafficBackends(extensions);
    }

    /** Returns a new {@link ImageSources} with an empty cache, so that the registries are queried again. */
    public ImageSources imageSources() {
        return new ImageSources(registries.get(), scheduler);
    }
}
