package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.Invariants;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedRegistries;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.service.StandInJira;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import java.util.Optional;

/**
 * What all grey steps of one rehearsal share.
 *
 * @param fleet the simulated clusters
 * @param services stand-ins
 * @param tickets that of Jira
 * @param news who hears what happens: stand-ins
 * @param registries stand-ins
 * @param scheduler virtual time
 * @param ids seeded
 * @param releases the engine
 * @param gate who answers questions
 * @param voters who answers approvals; empty: the gate
 * @param recorder what is written down
 * @param journal where each cluster stands
 * @param invariants what must hold all the time
 */
record RehearsalContext(
        Fleet fleet,
        ExternalServices services,
        StandInJira tickets,
        RunNotifier news,
        SimulatedRegistries registries,
        Scheduler scheduler,
        Ids ids,
        Releases releases,
        InputGate gate,
        Optional<Voters> voters,
        RunRecorder recorder,
        ReleaseJournal journal,
        Invariants invariants) {}
