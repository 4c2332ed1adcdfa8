package io.jenkins.plugins.greyrelease.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.snapshot.AppSnapshot;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import io.jenkins.plugins.greyrelease.release.workload.deployment.DeploymentView;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.simulator.ControllerManager;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviours;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.SimulatedNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs release decisions on a simulated cluster that has the complete set of simulated controllers. Each decision is
 * based on state that is read directly from the cluster.
 */
public final class DecisionSimulation {
    public static final String USER = "kubectl";

    public final VirtualTime time = new VirtualTime();
    public final ApiServer api;
    public final ImageBehaviours images = new ImageBehaviours();
    public final ControllerManager controllers;
    public final List<String> log = new ArrayList<>();
    final Set<String> rejected = new TreeSet<>();
    /** Transforms the snapshot before each decision, so that a test can hide data. */
    public UnaryOperator<AppSnapshot> lens = seen -> seen;
    /** Called after every write. */
    public Runnable afterWrite = () -> {};

    public RolloutSettings settings;
    private Duration progressedAt = Duration.ZERO;
    private int best;

    public DecisionSimulation(long seed, int replicas, String... history) {
        SplittableRandom random = new SplittableRandom(seed);
        api = new ApiServer("gd9-a", time, random);
        SimulatedNodes.create(api, 6, 3, "16", "64Gi");
        controllers = new ControllerManager(api, time, random, images);
        service();
        for (String image : history) {
            Optional<Deployment> before = find("cart");
            if (before.isEmpty()) {
                api.create(USER, Kind.DEPLOYMENT, deployment(replicas, image));
            } else {
                edit("cart", d -> d.editSpec().withTemplate(template(image)).endSpec());
            }
            settle();
        }
        release("cart:v2", 2, 0);
    }

    /**
     * Sets the version to release. Its pod template is stored in the form that the API server would return after
     * admission.
     */
    void release(String image, int maxSurge, int maxUnavailable) {
        RolloutSettings wanted = Run.settings(image, maxSurge, maxUnavailable);
        Deployment stable = find("cart").orElseThrow();
        PodTemplateSpec admitted = new PodTemplateSpecBuilder(stable.getSpec().getTemplate())
                .editSpec()
                .editFirstContainer()
                .withImage(image)
                .endContainer()
                .endSpec()
                .build();
        settings = new RolloutSettingsBuilder(wanted).template(admitted).build();
    }

    private static PodTemplateSpec template(String image) {
        return new PodTemplateSpecBuilder()
                .withNewMetadata()
                .addToLabels("app", "cart")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("server")
                .withImage(image)
                .withNewReadinessProbe()
                .withPeriodSeconds(2)
                .withNewHttpGet()
                .withPort(new IntOrString(8080))
                .endHttpGet()
                .endReadinessProbe()
                .endContainer()
                .endSpec()
                .build();
    }

    private static Deployment deployment(int replicas, String image) {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName("cart")
                .withNamespace(MinimalCluster.NS)
                .addToLabels("app", "cart")
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .addToMatchLabels("app", "cart")
                .endSelector()
                .withTemplate(template(image))
                .endSpec()
                .build();
    }

    private void service() {
        api.create(
                USER,
                Kind.SERVICE,
                new ServiceBuilder()
                        .withNewMetadata()
                        .withName("cart")
                        .withNamespace(MinimalCluster.NS)
                        .endMetadata()
                        .withNewSpec()
                        .addToSelector("app", "cart")
                        .addNewPort()
                        .withPort(80)
                        .withTargetPort(new IntOrString(8080))
                        .endPort()
                        .endSpec()
                        .build());
    }

    public Optional<Deployment> find(String name) {
        try {
            return Optional.of(api.get(Kind.DEPLOYMENT, MinimalCluster.NS, name));
        } catch (KubeException e) {
            assertThat(e.reason()).isEqualTo(KubeException.Reason.NOT_FOUND);
            return Optional.empty();
        }
    }

    public Deployment stable() {
        return find("cart").orElseThrow();
    }

    public void edit(String name, UnaryOperator<DeploymentBuilder> change) {
        api.update(
                USER,
                Kind.DEPLOYMENT,
                change.apply(new DeploymentBuilder(find(name).orElseThrow())).build());
    }

    List<Pod> pods() {
        return api.list(Kind.POD, MinimalCluster.NS, null);
    }

    public List<ReplicaSet> sets() {
        return api.list(Kind.REPLICA_SET, MinimalCluster.NS, null);
    }

    /** Returns the restart count of each active pod, by UID. */
    public Map<String, Integer> activePods() {
        return pods().stream()
                .filter(PodState::active)
                .collect(Collectors.toMap(
                        pod -> pod.getMetadata().getUid(), PodState::restarts, Integer::sum, TreeMap::new));
    }

    public long ready() {
        return pods().stream().filter(PodState::active).filter(PodState::ready).count();
    }

    AppSnapshot snapshot() {
        Set<String> serving = new TreeSet<>();
        for (EndpointSlice slice : api.list(Kind.ENDPOINT_SLICE, MinimalCluster.NS, null)) {
            slice.getEndpoints().stream()
                    .filter(e -> Boolean.TRUE.equals(e.getConditions().getReady()))
                    .forEach(e -> serving.add(e.getTargetRef().getName()));
        }
        AppSnapshot seen = new AppSnapshot(
                find("cart"),
                find(settings.canaryName()),
                sets(),
                pods(),
                Optional.of(serving),
                api.list(Kind.HPA, MinimalCluster.NS, null),
                List.of(),
                AppRoutes.NONE,
                rejected,
                time.elapsed(),
                progressedAt,
                true,
                "",
                List.of());
        int now = seen.stable().isEmpty()
                ? 0
                : DeploymentView.of(seen, new RolloutGoal.Hold(), settings)
                        .newPods()
                        .available();
        if (now > best) {
            progressedAt = time.elapsed();
        }
        best = Math.max(best, now);
        return lens.apply(seen);
    }

    public RolloutAction decide(RolloutGoal goal) {
        return WorkloadStrategies.DEFAULT.next(snapshot(), goal, settings);
    }

    /** Simulates a takeover by another process. The in-memory state of the previous process is lost. */
    public void crash(Duration downtime) {
        time.advance(downtime);
        rejected.clear();
        progressedAt = time.elapsed();
    }

    /** Makes one decision. If the decision is to write, executes the write in the same way as the engine. */
    public RolloutAction step(RolloutGoal goal) {
        RolloutAction action = decide(goal);
        if (action instanceof RolloutAction.Write writes) {
            writes.calls().forEach(this::call);
        }
        time.advance(Duration.ofMillis(action instanceof RolloutAction.Wait ? 150 : 20));
        return action;
    }

    private void call(RolloutAction.Write write) {
        try {
            write(write);
            log.add(time.elapsed().toMillis() + " " + write.reason());
            progressedAt = time.elapsed();
            best = 0;
            afterWrite.run();
        } catch (KubeException e) {
            refuse(write, e);
        }
    }

    private void refuse(RolloutAction.Write write, KubeException answer) {
        log.add(time.elapsed().toMillis() + " " + write.reason() + " -> " + answer.reason());
        if (answer.reason() == KubeException.Reason.FORBIDDEN || answer.reason() == KubeException.Reason.INVALID) {
            assertThat(write).isInstanceOf(RolloutAction.Update.class);
            RolloutAction.Update<?> update = (RolloutAction.Update<?>) write;
            rejected.add(update.kind().named(update.object().getMetadata().getName()));
        } else {
            assertThat(answer.reason()).isIn(KubeException.Reason.CONFLICT, KubeException.Reason.NOT_FOUND);
        }
    }

    private void write(RolloutAction.Write write) {
        if (write instanceof RolloutAction.Create<?> create) {
            create(create);
        } else if (write instanceof RolloutAction.Update<?> update) {
            update(update);
        } else if (write instanceof RolloutAction.Change<?> change) {
            api.patch(ReleaseLabels.MANAGER, change.kind(), change.namespace(), change.name(), change.patch());
        } else if (write instanceof RolloutAction.Delete<?> delete) {
            api.delete(ReleaseLabels.MANAGER, delete.kind(), delete.namespace(), delete.name(), delete.options());
        }
    }

    private <T extends HasMetadata> void create(RolloutAction.Create<T> create) {
        api.create(ReleaseLabels.MANAGER, create.kind(), create.object());
    }

    private <T extends HasMetadata> void update(RolloutAction.Update<T> update) {
        api.update(ReleaseLabels.MANAGER, update.kind(), update.object());
    }

    /** Decides and executes actions until the goal is reached, or until the rollout fails or stops. */
    public RolloutAction drive(RolloutGoal goal) {
        for (int turn = 0; turn < 6000; turn++) {
            RolloutAction action = step(goal);
            if (!(action instanceof RolloutAction.Write) && !(action instanceof RolloutAction.Wait)) {
                return action;
            }
        }
        throw new AssertionError("did not reach " + goal + ". Next action: " + decide(goal) + "\n" + tail());
    }

    public RolloutAction.Reached reach(RolloutGoal goal) {
        RolloutAction end = drive(goal);
        assertThat(end).as(this::tail).isInstanceOf(RolloutAction.Reached.class);
        return (RolloutAction.Reached) end;
    }

    /** Runs until a write whose description contains this text has been executed. */
    public void until(RolloutGoal goal, String text) {
        int from = log.size();
        for (int turn = 0; turn < 5000; turn++) {
            step(goal);
            if (log.subList(from, log.size()).stream().anyMatch(line -> line.contains(text))) {
                return;
            }
        }
        throw new AssertionError("no write contained '" + text + "'. Next action: " + decide(goal) + "\n" + tail());
    }

    public String tail() {
        return String.join("\n", log.subList(Math.max(0, log.size() - 40), log.size()));
    }

    public void settle() {
        time.advance(Duration.ofMinutes(2));
    }

    /** Returns a cluster whose canary has all pods and is about to be promoted. */
    public static DecisionSimulation readyToPromote(long seed, int replicas, String... history) {
        DecisionSimulation sim = new DecisionSimulation(seed, replicas, history);
        sim.reach(new RolloutGoal.Grow(1, replicas));
        return sim;
    }

    /**
     * Asserts that exactly one Deployment remains. It must be unpaused, have no release labels, have this image and pod
     * count, and own all ReplicaSets.
     */
    public void assertEnded(String image, int replicas, String uid) {
        settle();
        Deployment stable = stable();
        assertThat(api.list(Kind.DEPLOYMENT, MinimalCluster.NS, null))
                .as(this::tail)
                .extracting(d -> d.getMetadata().getName())
                .containsExactly("cart");
        assertThat(stable.getMetadata().getUid()).isEqualTo(uid);
        assertThat(stable.getMetadata().getLabels()).isEqualTo(Map.of("app", "cart"));
        assertThat(Workloads.paused(stable)).isFalse();
        assertThat(stable.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getImage())
                .isEqualTo(image);
        assertThat(Workloads.replicas(stable)).isEqualTo(replicas);
        assertThat(stable.getStatus().getAvailableReplicas()).isEqualTo(replicas);
        assertThat(activePods()).hasSize(replicas);
        assertThat(sets())
                .as(this::tail)
                .noneMatch(Workloads::isParked)
                .allMatch(set -> Workloads.owns(stable, set))
                .allMatch(set -> Workloads.replicas(set)
                        == (TemplateHash.same(
                                        set.getSpec().getTemplate(),
                                        stable.getSpec().getTemplate())
                                ? replicas
                                : 0));
    }
}
