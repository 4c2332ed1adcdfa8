package io.jenkins.plugins.greyrelease.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.contract.GrantedRole;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseEngine;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.Rbac;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedClusterPort;
import io.jenkins.plugins.greyrelease.simulator.fault.ControllerProcess;
import io.jenkins.plugins.greyrelease.step.failover.WaitingReleaseRollback;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs failovers from {@code gd9-a} to {@code nh-a} in the clusters of a {@link Rig}. Checks that no failover changes a
 * Deployment's failover labels while a release has locked it.
 */
public final class RigFailover implements FailoverHooks {
    public static final String SOURCE = "gd9-a";
    public static final String TARGET = "nh-a";

    BiFunction<String, List<String>, List<String>> denials = (namespace, clusters) -> List.of();
    boolean confirmsShutdown = true;

    private final Rig rig;
    private final List<String> violations = new ArrayList<>();
    private WaitingReleaseRollback rollback;
    private boolean isRestricted;

    public RigFailover(Rig rig) {
        this.rig = rig;
        rig.servers.forEach((cluster, server) -> server.observe(change -> {
            if (change.before() instanceof Deployment before
                    && change.after() instanceof Deployment after
                    && !Workloads.label(before, ReleaseLabels.RELEASE).isEmpty()
                    && !Workloads.label(before, MoveLabels.BASELINE)
                            .equals(Workloads.label(after, MoveLabels.BASELINE))) {
                violations.add("the failover has changed the locked " + Workloads.named(before) + " in " + cluster);
            }
        }));
    }

    /** Gives later failovers their own account, and grants it the role in this file of {@code examples/rbac}. */
    void grant(String file) {
        isRestricted = true;
        rig.servers.values().forEach(server -> server.rbac()
                .grant(by(), Rbac.ANY, GrantedRole.role(file).getRules()));
    }

    private Fleet restrictedFleet() {
        return new Fleet(rig.clusters.values().stream()
                .map(each -> new FleetMember(
                        each.member().spec(),
                        new SimulatedClusterPort(by(), each.server(), rig.time, new SplittableRandom(1))))
                .toList());
    }

    public FailoverResult run() {
        return run(TwoSites.settings(false));
    }

    FailoverResult run(FailoverSettings settings) {
        return end(create(new ControllerProcess(), settings).start());
    }

    FailoverResult end(CompletableFuture<FailoverResult> result) {
        rig.until(result::isDone);
        assertThat(violations).as(rig::tail).isEmpty();
        return result.join();
    }

    Failover create(ControllerProcess process, FailoverSettings settings) {
        Fleet fleet = isRestricted ? process.fleet(restrictedFleet()) : rig.fleet(process);
        Scheduler scheduler = process.scheduler(rig.time);
        rollback = new WaitingReleaseRollback(
                new WaitingReleaseRollback.Caller(by(), fleet, ProcessProof.NONE, denials),
                scheduler,
                rig.ids(),
                part -> new ReleaseEngine(() -> part, scheduler, rig.ids(), "grey/ann"));
        FailoverScope scope = new FailoverScope(
                fleet.select(List.of(SOURCE)), fleet.select(List.of(TARGET)), List.of(Rig.NS), List.of());
        return new Failover(scope, settings, Registries.NONE, scheduler, rig.ids(), this);
    }

    @Override
    public CompletableFuture<String> rollBack(WaitingRelease release, List<String> off, Consumer<String> log) {
        return rollback.start(release, off, log);
    }

    @Override
    public String by() {
        return "ann";
    }

    @Override
    public void log(String line) {
        rig.log.add(rig.time.elapsed().toMillis() + " FAILOVER " + line);
    }

    @Override
    public CompletableFuture<String> areOff(List<String> unreachable, String question) {
        return CompletableFuture.completedFuture(confirmsShutdown ? "" : "the cluster is still running");
    }
}
