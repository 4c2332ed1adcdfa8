package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.client.KubernetesFleet;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import java.util.function.Consumer;

/**
 * The scheduler and the clients that one command uses to access clusters, external services and registries.
 *
 * @param disconnect closes the clients and stops the scheduler
 */
public record Connections(
        Scheduler scheduler, Fleet fleet, ExternalServices services, Registries registries, Runnable disconnect)
        implements AutoCloseable {

    /** Creates the connections of a command. Tests supply a simulation that runs in virtual time. */
    @FunctionalInterface
    public interface Factory {
        /** Creates clients for the real systems and a real-time scheduler, without sending any request. */
        Factory LIVE = (options, fleet, threads, onError) -> {
            LiveScheduler scheduler = new LiveScheduler(threads, onError);
            ExternalServices services = options.services(fleet, scheduler);
            Registries registries = options.registries(fleet, scheduler);
            KubernetesFleet clusters = options.open(fleet, scheduler);
            return new Connections(scheduler, clusters.fleet(), services, registries, () -> {
                clusters.close();
                scheduler.close();
            });
        };

        /** @param onError receives exceptions thrown by the scheduler's tasks */
        Connections open(FleetOptions options, FleetSpec fleet, int threads, Consumer<Throwable> onError);
    }

    /** Returns these connections with clients that cannot change a cluster. */
    Connections forDryRun() {
        return new Connections(scheduler, DryRunCluster.around(fleet), services, registries, disconnect);
    }

    @Override
    public void close() {
        disconnect.run();
    }
}
