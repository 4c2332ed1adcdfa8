package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;

/** Creates the engine that runs the releases of a rehearsal. */
@FunctionalInterface
public interface EngineFactory {

    /**
     * Creates an engine for a fleet.
     *
     * @param registries the registries that images come from
     * @param scheduler virtual time
     * @param ids the engine's only source of randomness
     */
    Releases create(Fleet fleet, Registries registries, Scheduler scheduler, Ids ids);
}
