package io.jenkins.plugins.greyrelease.cli.bench;

import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.rehearsal.StandaloneClusters;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.serve.ServedFleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Serves simulated clusters on a local port, with a kubeconfig for commands that expect real clusters. */
public final class LoopbackClusters implements AutoCloseable {
    private static final int TOKEN_LENGTH = 32;

    private final LiveScheduler live;
    private final ServedFleet served;
    private final Path kubeconfig;

    /**
     * Serves the clusters until {@link #close} is called.
     *
     * @param apps the apps to generate in each cluster, as {@code namespace/name}; each has ten pods, a Service and a
     *     disruption budget
     * @param pace simulated seconds per real second
     * @param onError receives internal errors of the simulation
     */
    public LoopbackClusters(List<String> names, List<String> apps, double pace, Consumer<Throwable> onError)
            throws IOException {
        VirtualTime time = new VirtualTime();
        Manifests none = new Manifests(List.of(), List.of(), List.of());
        StandaloneClusters clusters = new StandaloneClusters(FleetSpec.simulated(names), none, apps, time, 1);
        live = new LiveScheduler(2, onError::accept);
        served = new ServedFleet(
                clusters.fleet().clusters(),
                time,
                live,
                new ServedFleet.Options(0, new RandomIds().next(TOKEN_LENGTH), pace),
                onError::accept);
        // The file contains a token. createTempFile makes it readable only by its owner.
        kubeconfig = Files.writeString(Files.createTempFile("grey-clusters-", ".yaml"), served.kubeconfig());
    }

    /** Returns a kubeconfig with one context per cluster, named after the cluster. */
    public Path kubeconfig() {
        return kubeconfig;
    }

    @Override
    public void close() throws IOException {
        served.close();
        live.close();
        Files.delete(kubeconfig);
    }
}
