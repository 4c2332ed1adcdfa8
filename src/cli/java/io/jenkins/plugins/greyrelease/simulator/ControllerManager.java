package io.jenkins.plugins.greyrelease.simulator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.Controller;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerContext;
import io.jenkins.plugins.greyrelease.simulator.controllers.DisruptionController;
import io.jenkins.plugins.greyrelease.simulator.controllers.EndpointsController;
import io.jenkins.plugins.greyrelease.simulator.controllers.JobController;
import io.jenkins.plugins.greyrelease.simulator.controllers.deployment.DeploymentController;
import io.jenkins.plugins.greyrelease.simulator.controllers.deployment.ReplicaSetController;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.HpaController;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.KedaController;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.MetricsServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviours;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.Kubelet;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeLifecycle;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.PodScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The control plane of a simulated cluster beside its API server: the controller-manager (Deployments, ReplicaSets,
 * Jobs, endpoints, node life, budgets, autoscalers), the scheduler and the kubelets. Everything happens in events; a
 * cluster at rest has none but the autoscaler's look every 15 seconds.
 *
 * <p>The controller-manager can be stopped, continued and restarted like a process; scheduler and kubelets go on
 * meanwhile. Made anew over a server that already has objects, it takes them up.
 *
 * <p>Threads: that of the simulation only.
 */
public final class ControllerManager {
    private static final Duration THINKS = Duration.ofMillis(1);
    private static final Duration ENDPOINTS_THINK = Duration.ofMillis(20);
    private static final Duration BETWEEN_MISSED_EVENTS = Duration.ofMillis(1);

    private final Scheduler time;
    private final List<ControllerCache<?>> views = new ArrayList<>();
    private final List<Controller> controllers = new ArrayList<>();
    private final Kubelet kubelet;
    private final LoadModel load = new LoadModel();
    private final MetricsServer metrics;
    private boolean stopped;

    /**
     * Starts everything.
     *
     * @param random decides ties of the scheduler and how much pods differ in their start; drawn from three times
     * @param images how images behave; may be changed later on
     */
    public ControllerManager(SimulatedApi api, Scheduler time, RandomGenerator random, ImageBehaviours images) {
        this.time = time;
        ControllerContext context = new ControllerContext(
                api, time, view(api, Kind.DEPLOYMENT), view(api, Kind.REPLICA_SET), view(api, Kind.POD));
        ControllerCache<Service> services = view(api, Kind.SERVICE);
        controllers.add(new DeploymentController(context, () -> THINKS));
        controllers.add(new ReplicaSetController(context, () -> THINKS));
        controllers.add(new EndpointsController(context, services, () -> ENDPOINTS_THINK));
        controllers.add(new DisruptionController(context, view(api, Kind.PDB), () -> THINKS));
        ControllerCache<HorizontalPodAutoscaler> hpas = view(api, Kind.HPA);
        metrics = new MetricsServer(context, load);
        controllers.add(new HpaController(context, hpas, load));
        controllers.add(new KedaController(context, view(api, Kind.SCALED_OBJECT), hpas, () -> THINKS));
        controllers.add(new JobController(context, view(api, Kind.JOB), () -> THINKS));
        new PodScheduler(api, time, new SplittableRandom(random.nextLong()));
        kubelet = new Kubelet(api, time, new SplittableRandom(random.nextLong()), images);
        controllers.add(new NodeLifecycle(context, kubelet, () -> THINKS));
        views.forEach(ControllerCache::relist);
    }

    /** The kubelets, to take nodes down. */
    public Kubelet kubelet() {
        return kubelet;
    }

    /** The load on the apps, from which the autoscalers' metrics come; none at the beginning. */
    public LoadModel load() {
        return load;
    }

    /** What the metrics API answers: the shares that running pods have of {@link #load}. */
    public List<GenericKubernetesResource> podMetrics(String namespace) {
        return metrics.list(namespace);
    }

    /**
     * How long the controllers of Deployments and ReplicaSets take from a change they have seen to their sync, asked
     * anew for each; 1 ms at the beginning.
     */
    public void thinkTime(Supplier<Duration> delay) {
        controllers.stream()
                .filter(each -> each instanceof DeploymentController || each instanceof ReplicaSetController)
                .forEach(each -> each.queue().delay(delay));
    }

    /** Sets how long EndpointSlices take to follow a change of pods or Services; 20 ms at the start. */
    public void endpointsDelay(Supplier<Duration> delay) {
        controllers.stream().filter(EndpointsController.class::isInstance).forEach(each -> each.queue()
                .delay(delay));
    }

    /** Stops the process as SIGSTOP does: it sees nothing and does nothing, and forgets nothing. */
    public void stop() {
        stopped = true;
        views.forEach(ControllerCache::stall);
        controllers.forEach(each -> each.queue().stop());
    }

    /** Continues the process: it first acts on what it knew when it was stopped, then sees what it missed. */
    public void go() {
        if (!stopped) {
            return;
        }
        stopped = false;
        controllers.forEach(each -> each.queue().go());
        views.forEach(this::catchUp);
    }

    /**
     * Kills the process and starts it again: its queues, timers and expectations are lost, its caches are read anew.
     */
    public void restart() {
        stopped = false;
        controllers.forEach(Controller::forget);
        controllers.forEach(each -> each.queue().go());
        views.forEach(ControllerCache::relist);
    }

    private void catchUp(ControllerCache<?> view) {
        time.after(BETWEEN_MISSED_EVENTS, () -> {
            if (!stopped && view.catchUpOne()) {
                catchUp(view);
            }
        });
    }

    private <T extends HasMetadata> ControllerCache<T> view(SimulatedApi api, Kind<T> kind) {
        ControllerCache<T> view = new ControllerCache<>(api.informer(kind));
        views.add(view);
        return view;
    }
}
