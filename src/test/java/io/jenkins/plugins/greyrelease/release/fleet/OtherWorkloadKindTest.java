package io.jenkins.plugins.greyrelease.release.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.informer.Informers;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.Release.Command;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks.Verdict;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.state.CommandLabel;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The engine locks, checks, pauses and rolls back a workload that is not a Deployment. */
class OtherWorkloadKindTest {
    private final Rig rig = new Rig(1, "c1");
    private final ApiServer api = rig.servers.get("c1");
    private Deployment namesake;

    @BeforeEach
    void aStatefulSetAndADeploymentWithTheSameName() {
        namesake = api.create(Rig.OWNER, Kind.DEPLOYMENT, Rig.deployment("db", 0, "other:v1"));
        api.create(
                Rig.OWNER,
                Kind.STATEFUL_SET,
                new StatefulSetBuilder()
                        .withNewMetadata()
                        .withName("db")
                        .withNamespace(Rig.NS)
                        .endMetadata()
                        .withNewSpec()
                        .withReplicas(4)
                        .withSelector(namesake.getSpec().getSelector())
                        .withTemplate(Rig.deployment("db", 4, "db:v1").getSpec().getTemplate())
                        .withNewUpdateStrategy()
                        .withNewRollingUpdate()
                        .withPartition(0)
                        .endRollingUpdate()
                        .endUpdateStrategy()
                        .endSpec()
                        .build());
    }

    @AfterEach
    void noLabelIsLeftAndTheDeploymentIsUnchanged() {
        assertThat(Workloads.label(db(), ReleaseLabels.RELEASE)).isEmpty();
        assertThat(api.list(Kind.DEPLOYMENT, Rig.NS, null)).singleElement().satisfies(deployment -> {
            assertThat(deployment.getSpec()).isEqualTo(namesake.getSpec());
            assertThat(deployment.getMetadata().getLabels())
                    .isEqualTo(namesake.getMetadata().getLabels());
        });
    }

    @Test
    void eachBatchIsCheckedUnderTheLock() {
        List<String> seen = new ArrayList<>();
        rig.judge = batch -> {
            seen.add(PartitionStrategy.partition(db()) + " " + Workloads.label(db(), ReleaseLabels.RELEASE));
            return CompletableFuture.completedFuture(new Verdict.Passed());
        };
        Release release = start();

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.RELEASED);
        assertThat(seen).containsExactly("3 " + release.id(), "0 " + release.id());
        assertThat(PodImages.of(db().getSpec().getTemplate())).containsExactly("db:v2");
    }

    @Test
    void aPauseIsStoredOnTheWorkloadAndACommandLabelRollsBack() {
        rig.judge = batch -> new CompletableFuture<>();
        Release release = start();
        rig.until(() -> !rig.checks.isEmpty());

        rig.until(release.command(Command.PAUSE, "alice")::isDone);
        assertThat(Workloads.label(db(), ReleaseLabels.PAUSED)).isNotEmpty();

        String command = new CommandLabel(Command.ROLL_BACK_NOW, "x7f2k", "bob").label();
        Kind<HasMetadata> kind = Kind.STATEFUL_SET.untyped();
        api.update(
                Rig.OWNER,
                kind,
                new WorkloadEdit(kind, db()).label(ReleaseLabels.ASKED, command).edited());

        assertThat(rig.end(release).outcome()).as(rig::tail).isEqualTo(Outcome.ROLLED_BACK);
        assertThat(PodImages.of(db().getSpec().getTemplate())).containsExactly("db:v1");
    }

    private StatefulSet db() {
        return api.get(Kind.STATEFUL_SET, Rig.NS, "db");
    }

    private Release start() {
        PodTemplateSpec running = db().getSpec().getTemplate();
        PodTemplateSpec updated = new PodTemplateSpecBuilder(running).build();
        updated.getSpec().getContainers().get(0).setImage("db:v2");
        Fleet fleet = new Fleet(List.of(rig.clusters.get("c1").member()));
        ProcessContext process = new ProcessContext(
                () -> fleet,
                () -> Registries.NONE,
                rig.time,
                rig.ids(),
                new Informers(rig.time, rig.ids()),
                Extensions.INCLUDED,
                "test",
                ProcessProof.NONE,
                new PartitionStrategy(running, updated),
                Deployer.NONE);
        ReleaseSpec spec = Specs.of("db")
                .image("db:v2")
                .clusters("c1")
                .batches(new BatchSize.Pods(1), new BatchSize.Rest())
                .build();
        return new ReleaseEngine(process).start(spec, rig, IfBusy.REFUSE);
    }
}
