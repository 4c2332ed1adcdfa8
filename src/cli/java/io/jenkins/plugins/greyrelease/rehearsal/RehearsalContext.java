package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.Invariants;
import io.jenkins.plugins.greyrelease.rehearsal.scene.ClusterSetup;
import io.jenkins.plugins.greyrelease.rehearsal.scene.SimulatedRegistries;
import io.jenkins.plugins.greyrelease.release.Releases;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.service.FakeJira;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.RunNotifier;
import java.util.Optional;

/**
 * The state that all plugin steps of one rehearsal share.
 *
 * @param fleet the simulated clusters
 * @param services the fake external services
 * @param tickets the fake Jira
 * @param notifier sends notifications to fake receivers
 * @param registries the fake registries
 * @param scheduler the scheduler, which runs in virtual time
 * @param ids the seeded ID generator
 * @param releases the release engine
 * @param gate responds to {@code input} steps
 * @param voters the simulated approvers; if empty, {@code gate} decides approvals
 * @param recorder records the trace
 * @param journal tracks the progress of each cluster
 * @param invariants the conditions that must always hold
 * @param setup the API servers and the charts, for the simulated deploy tools
 */
record RehearsalContext(
        Fleet fleet,
        ExternalServices services,
        FakeJira tickets,
        RunNotifier notifier,
        SimulatedRegistries registries,
        Scheduler scheduler,
        Ids ids,
        Releases releases,
        InputGate gate,
        Optional<Voters> voters,
        RunRecorder recorder,
        ReleaseJournal journal,
        Invariants invariants,
        ClusterSetup setup) {}
