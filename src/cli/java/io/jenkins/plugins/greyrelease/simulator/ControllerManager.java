package io.jenkins.plugins.greyrelease.simulator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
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
import io.jenkins.plugins.greyrelease.simulator.controllers.daemonset.DaemonSetController;
import io.jenkins.plugins.greyrelease.simulator.controllers.deployment.DeploymentController;
import io.jenkins.plugins.greyrelease.simulator.controllers.deployment.ReplicaSetController;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.HpaController;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.KedaController;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.LoadModel;
import io.jenkins.plugins.greyrelease.simulator.controllers.hpa.MetricsServer;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviours;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.Kubelet;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodeLifecycle;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.PodCollector;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.PodScheduler;
import io.jenkins.plugins.greyrelease.simulator.controllers.statefulset.StatefulSetController;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The components of a simulated cluster other than its API server: the controller-manager (Deployments, ReplicaSets,
 * StatefulSets, DaemonSets, Jobs, endpoints, node lifecycle, disruption budgets, autoscalers), the scheduler and the
 * kubelets. Everything is event-driven. The only event in an idle cluster is the autoscaler's sync every 15 seconds.
 *
 * <p>The controller-manager can be stopped, resumed and restarted like a process, while the scheduler and kubelets keep
 * running. A new instance picks up the objects that already exist on the server.
 *
 * <p>Threads: the simulation thread only.
 */
public final class ControllerManager {
    private static final Duration SYNC_DELAY = Duration.ofMillis(1);
    private static final Duration ENDPOINTS_SYNC_DELAY = Duration.ofMillis(20);
    private static final Duration BETWEEN_MISSED_EVENTS = Duration.ofMillis(1);

    private final Scheduler time;
    private final List<ControllerCache<?>> caches = new ArrayList<>();
    private final List<Controller> controllers = new ArrayList<>();
    private final Kubelet kubelet;
    private final LoadModel load = new LoadModel();
    private final MetricsServer metrics;
    private boolean stopped;

    /**
     * Starts all components.
     *
     * @param random breaks scheduler ties and varies pod startup times. The constructor takes three random numbers from
     *     this generator.
     * @param images defines how containers of each image behave. The definitions may be changed later.
     */
    public ControllerManager(SimulatedApi api, Scheduler time, RandomGenerator random, ImageBehaviours images) {
        this.time = time;
        ControllerContext context = new ControllerContext(
                api, time, cache(api, Kind.DEPLOYMENT), cache(api, Kind.REPLICA_SET), cache(api, Kind.POD));
        ControllerCache<Service> services = cache(api, Kind.SERVICE);
        controllers.add(new DeploymentController(context, () -> SYNC_DELAY));
        controllers.add(new ReplicaSetController(context, () -> SYNC_DELAY));
        controllers.add(new EndpointsController(context, services, () -> ENDPOINTS_SYNC_DELAY));
        controllers.add(new DisruptionController(context, cache(api, Kind.PDB), () -> SYNC_DELAY));
        ControllerCache<HorizontalPodAutoscaler> hpas = cache(api, Kind.HPA);
        metrics = new MetricsServer(context, load);
        controllers.add(new HpaController(context, hpas, load));
        controllers.add(new KedaController(context, cache(api, Kind.SCALED_OBJECT), hpas, () -> SYNC_DELAY));
        controllers.add(new JobController(context, cache(api, Kind.JOB), () -> SYNC_DELAY));
        ControllerCache<ControllerRevision> revisions = cache(api, Kind.CONTROLLER_REVISION);
        ControllerCache<Node> nodes = cache(api, Kind.NODE);
        controllers.add(new StatefulSetController(context, cache(api, Kind.STATEFUL_SET), revisions, () -> SYNC_DELAY));
        controllers.add(
                new DaemonSetController(context, cache(api, Kind.DAEMON_SET), revisions, nodes, () -> SYNC_DELAY));
        controllers.add(new PodCollector(context, () -> SYNC_DELAY));
        new PodScheduler(api, time, new SplittableRandom(random.nextLong()));
        kubelet = new Kubelet(api, time, new SplittableRandom(random.nextLong()), images);
        controllers.add(new NodeLifecycle(context, kubelet, () -> SYNC_DELAY));
        caches.forEach(ControllerCache::relist);
    }

    /** The kubelets. Use them to take nodes down. */
    public Kubelet kubelet() {
        return kubelet;
    }

    /** The load on the apps, from which the autoscalers' metrics are derived. Initially there is no load. */
    public LoadModel load() {
        return load;
    }

    /**
     * Returns the pod metrics that the metrics API would serve. They show each running pod's share of {@link #load}.
     */
    public List<GenericKubernetesResource> podMetrics(String namespace) {
        return metrics.list(namespace);
    }

    /** Returns the node metrics that the metrics API would serve. */
    public List<GenericKubernetesResource> nodeMetrics() {
        return metrics.nodes();
    }

    /**
     * Sets how long the Deployment, ReplicaSet, StatefulSet and DaemonSet controllers wait before they react to a
     * change. The supplier is called for each change. The default is 1 ms.
     */
    public void thinkTime(Supplier<Duration> delay) {
        controllers.stream()
                .filter(each -> each instanceof DeploymentController
                        || each instanceof ReplicaSetController
                        || each instanceof StatefulSetController
                        || each instanceof DaemonSetController)
                .forEach(each -> each.queue().delay(delay));
    }

    /** Sets how long EndpointSlices take to reflect a change of pods or Services. The default is 20 ms. */
    public void endpointsDelay(Supplier<Duration> delay) {
        controllers.stream().filter(EndpointsController.class::isInstance).forEach(each -> each.queue()
                .delay(delay));
    }

    /**
     * Suspends the controller-manager, like SIGSTOP. The controllers keep their state, but receive no events and take
     * no action.
     */
    public void stop() {
        stopped = true;
        caches.forEach(ControllerCache::stall);
        controllers.forEach(each -> each.queue().stop());
    }

    /**
     * Resumes the controller-manager. The controllers first act on their stale caches. They then receive the events
     * that they missed.
     */
    public void resume() {
        if (!stopped) {
            return;
        }
        stopped = false;
        controllers.forEach(each -> each.queue().resume());
        caches.forEach(this::catchUp);
    }

    /**
     * Kills and restarts the controller-manager. Its queues, timers and expectations (the pod changes that it is
     * waiting to observe) are lost, and its caches are relisted.
     */
    public void restart() {
        stopped = false;
        controllers.forEach(Controller::reset);
        controllers.forEach(each -> each.queue().resume());
        caches.forEach(ControllerCache::relist);
    }

    private void catchUp(ControllerCache<?> cache) {
        time.after(BETWEEN_MISSED_EVENTS, () -> {
            if (!stopped && cache.catchUpOne()) {
                catchUp(cache);
            }
        });
    }

    private <T extends HasMetadata> ControllerCache<T> cache(SimulatedApi api, Kind<T> kind) {
        ControllerCache<T> cache = new ControllerCache<>(api.informer(kind));
        caches.add(cache);
        return cache;
    }
}
