package io.jenkins.plugins.greyrelease.rehearsal;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.picture.PodSample;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.gateway.SimulatedGateway;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tracks the pod counts of an app in one cluster.
 *
 * <p>A pod counts as old if it has the same template as a pod that existed when the latest release started. Until the
 * first release starts, the pods are compared with those that existed when the watch started. A pod counts as ready if
 * it is Ready and not terminating.
 *
 * <p>Use this class only on the simulation thread.
 */
public final class AppWatch {

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private final ApiServer server;
    private final String namespace;
    private final String app;
    private final String title;
    private final HasMetadata first;
    /** The simulated gateway, or null if the namespace has no routes. */
    private final SimulatedGateway gateway;

    private final Map<String, Pod> pods = new TreeMap<>();
    private final Set<String> oldHashes = new TreeSet<>();
    private HasMetadata latest;
    private int desired;
    private boolean changed = true;

    private AppWatch(ApiServer server, HasMetadata first, String title, Scheduler time) {
        this.server = server;
        this.title = title;
        this.latest = first;
        this.namespace = first.getMetadata().getNamespace();
        this.app = first.getMetadata().getName();
        this.first = first;
        desired(first);
        server.list(Kind.POD, namespace, WorkloadFields.selector(first)).forEach(this::track);
        onReleaseStarted();
        server.observe(this::onChange);
        gateway = SimulatedGateway.isNeeded(server, namespace)
                ? new SimulatedGateway(server, time, () -> changed = true)
                : null;
    }

    /**
     * Starts watching a Deployment. Returns empty if the cluster does not have the app.
     *
     * @param title the app's name in the report. It includes the namespace if two apps have the same name
     */
    public static Optional<AppWatch> of(ApiServer server, String namespace, String app, String title, Scheduler time) {
        return server.find(Kind.DEPLOYMENT, namespace, app).map(deployment -> of(server, deployment, title, time));
    }

    /** Starts watching a workload of any kind. */
    static AppWatch of(ApiServer server, HasMetadata workload, String title, Scheduler time) {
        return new AppWatch(server, workload, title, time);
    }

    /** Called when a new release starts. From then on, the existing pods count as old. */
    void onReleaseStarted() {
        oldHashes.clear();
        pods.values().forEach(pod -> oldHashes.add(hash(pod)));
        changed = true;
    }

    String cluster() {
        return server.cluster();
    }

    String namespace() {
        return namespace;
    }

    String app() {
        return app;
    }

    String title() {
        return title;
    }

    /** The workload as it was when the watch started. */
    HasMetadata first() {
        return first;
    }

    /** The current images of the workload, separated by spaces. */
    public String images() {
        return String.join(
                " ",
                WorkloadFields.template(latest).getSpec().getContainers().stream()
                        .map(container -> container.getImage())
                        .toList());
    }

    /** Returns the current counts, or empty if nothing has changed since the last call. */
    public Optional<PodSample> sample(Duration at) {
        if (!changed) {
            return Optional.empty();
        }
        changed = false;
        int oldPods = 0;
        int oldReady = 0;
        int newReady = 0;
        for (Pod pod : pods.values()) {
            boolean old = oldHashes.contains(hash(pod));
            boolean ready = PodQueries.serves(pod);
            oldPods += old ? 1 : 0;
            oldReady += old && ready ? 1 : 0;
            newReady += !old && ready ? 1 : 0;
        }
        return Optional.of(new PodSample(
                at, server.cluster(), title, oldPods, pods.size() - oldPods, oldReady, newReady, desired, routed()));
    }

    /**
     * Returns the largest share of traffic that any route sends to the new pods. Traffic that is routed by a header
     * match is not counted. Returns null if no route leads to the app.
     */
    private Double routed() {
        return gateway == null
                ? null
                : gateway.shares().stream()
                        .filter(share ->
                                !share.isPinned() && share.pods().stream().anyMatch(pods::containsKey))
                        .collect(Collectors.groupingBy(
                                share -> share.route() + share.rule(), Collectors.summingDouble(this::newPart)))
                        .values()
                        .stream()
                        .max(Double::compare)
                        .orElse(null);
    }

    private double newPart(SimulatedGateway.Share share) {
        long newPods = share.pods().stream()
                .map(pods::get)
                .filter(pod -> pod != null && !oldHashes.contains(hash(pod)))
                .count();
        return share.pods().isEmpty()
                ? 0
                : share.share() * newPods / share.pods().size();
    }

    private void onChange(StoredChange<?> change) {
        if (change.object() instanceof Pod pod && belongsToApp(pod)) {
            changed = true;
            pods.remove(pod.getMetadata().getName());
            if (change.after() != null) {
                track(pod);
            }
        } else if (first.getClass().isInstance(change.after())
                && change.after().getMetadata().getName().equals(app)
                && namespace.equals(change.after().getMetadata().getNamespace())) {
            desired(change.after());
        }
    }

    private boolean belongsToApp(Pod pod) {
        return namespace.equals(pod.getMetadata().getNamespace())
                && Selector.matches(
                        WorkloadFields.selector(first), pod.getMetadata().getLabels());
    }

    private void track(Pod pod) {
        if (!PodQueries.isTerminated(pod)) {
            pods.put(pod.getMetadata().getName(), pod);
        }
    }

    /**
     * Updates the app's desired pod count. While a release scales down the stable Deployment, the count is read from a
     * label. If the release adds canary pods without removing stable pods (surge), the count is the stable Deployment's
     * replica count.
     */
    private void desired(HasMetadata workload) {
        latest = workload;
        Map<String, String> labels =
                Objects.requireNonNullElse(workload.getMetadata().getLabels(), Map.of());
        boolean whole = !(workload instanceof Deployment)
                || Workloads.isLockedForRecreate(workload)
                || "surge".equals(labels.get(ReleaseLabels.CAPACITY)) && !labels.containsKey(ReleaseLabels.STEP);
        String label = labels.get(ReleaseLabels.DESIRED);
        int now = whole || label == null || !NUMBER.matcher(label).matches()
                ? WorkloadFields.replicas(workload)
                : Integer.parseInt(label);
        changed |= now != desired;
        desired = now;
    }

    private String hash(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null
                ? ""
                : labels.getOrDefault(
                        first instanceof Deployment ? "pod-template-hash" : "controller-revision-hash", "");
    }
}
