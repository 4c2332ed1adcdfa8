package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.Listing;
import io.jenkins.plugins.greyrelease.kube.LogListener;
import io.jenkins.plugins.greyrelease.kube.LogSource;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.kube.PodRequest;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.kube.WatchListener;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.validation.ApiRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * An in-memory API server with Kubernetes semantics. Calls return immediately. Cache updates, watch events and garbage
 * collection happen later in virtual time.
 *
 * <p>Not thread-safe: use only on the simulation thread.
 */
public final class ApiServer implements SimulatedApi {
    private static final String DEFAULT_NAMESPACE = "default";

    private final String cluster;
    private final ChangeLog changeLog = new ChangeLog();
    private final ObjectWriter writer;
    private final Deletions deletions;
    private final InformerCaches caches;
    private final Watches watches;
    private final GarbageCollector collector;
    private final NamespaceLifecycle lifecycle;
    private final Rbac rbac = new Rbac();
    private Function<PodRequest, Optional<String>> podAnswers = podRequest -> Optional.empty();
    private MetricsApiSource metrics;
    private MetricsApiSource nodeMetrics;
    private PodLogs logs = PodLogs.NONE;
    private EvictionPolicy evictions = EvictionPolicy.ALLOW_ALL;

    /**
     * Creates an empty cluster.
     *
     * @param random supplies one random number, which is the seed for UIDs and generated names
     */
    public ApiServer(String cluster, Scheduler time, RandomGenerator random) {
        this.cluster = cluster;
        this.writer = new ObjectWriter(changeLog, time, new SplittableRandom(random.nextLong()));
        this.deletions = new Deletions(changeLog, time);
        this.caches = new InformerCaches(time, changeLog);
        this.watches = new Watches(time, changeLog);
        this.collector = new GarbageCollector(this, changeLog, time);
        this.lifecycle = new NamespaceLifecycle(this, changeLog, time);
        new QuotaStatus(this, changeLog, time);
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public <T extends HasMetadata> T get(Kind<T> kind, String namespace, String name) {
        return writer.current(request("", "get", kind, namespace, name), kind);
    }

    @Override
    public <T extends HasMetadata> List<T> list(Kind<T> kind, String namespace, LabelSelector selector) {
        return selector == null || selector == Selector.EVERYTHING
                ? changeLog.store().list(kind, namespace)
                : changeLog.store().list(kind, namespace, selector);
    }

    /**
     * Like {@link #list}, but includes the resourceVersion from which to start a watch. A null selector matches
     * everything.
     */
    public <T extends HasMetadata> Listing<T> listing(Kind<T> kind, String namespace, LabelSelector selector) {
        if (kind.equals(Kind.POD_METRICS) && metrics != null) {
            return metrics.listing(kind, namespace, selector);
        }
        if (kind.equals(Kind.NODE_METRICS) && nodeMetrics != null) {
            return nodeMetrics.listing(kind, namespace, selector);
        }
        return new Listing<>(list(kind, namespace, selector), Long.toString(changeLog.version()));
    }

    /** Sets the source of pod logs. By default no logs are available. */
    public void podLogs(PodLogs source) {
        logs = source;
    }

    /** Follows the log of a container; fails as {@link PodLogs#follow} does. */
    Watch log(LogSource source, LogListener listener) {
        get(Kind.POD, source.namespace(), source.pod());
        return logs.follow(source, listener);
    }

    /**
     * Executes a command in a container. Simulated containers run no programs, so every command succeeds without
     * output.
     */
    PodCommand.Result exec(PodCommand command) {
        Pod pod = get(Kind.POD, command.namespace(), command.pod());
        ApiRequest request = request("", "exec", Kind.POD, command.namespace(), command.pod());
        String named = "container " + command.container();
        if (pod.getSpec().getContainers().stream()
                .noneMatch(each -> each.getName().equals(command.container()))) {
            throw request.refuse(Reason.INVALID, 400, named + " is not valid for pod " + command.pod());
        }
        boolean runs = pod.getStatus() != null
                && pod.getStatus().getContainerStatuses().stream()
                        .anyMatch(each -> each.getName().equals(command.container())
                                && each.getState() != null
                                && each.getState().getRunning() != null);
        if (!runs) {
            throw request.refuse(Reason.SERVER_ERROR, 500, "container not found (\"" + command.container() + "\")");
        }
        return new PodCommand.Result(0, "", "", false);
    }

    /** Sets how pods respond to HTTP requests. By default no pod responds. */
    public void podAnswers(Function<PodRequest, Optional<String>> redirects) {
        podAnswers = redirects;
    }

    /** Returns the location to which a pod redirects an HTTP request. */
    String redirect(PodRequest podRequest) {
        get(Kind.POD, podRequest.namespace(), podRequest.pod());
        return podAnswers.apply(podRequest).orElseThrow(() -> request(
                        "", "ask", Kind.POD, podRequest.namespace(), podRequest.pod())
                .refuse(Reason.SERVER_ERROR, 503, "no redirect"));
    }

    /** Sets the source of the metrics API. By default there is no metrics server. */
    public void podMetrics(MetricsApiSource source) {
        metrics = source;
    }

    /** Sets the source of node metrics. By default there is no metrics server. */
    public void nodeMetrics(MetricsApiSource source) {
        nodeMetrics = source;
    }

    @Override
    public <T extends HasMetadata> T create(String user, Kind<T> kind, T object) {
        return create(user, kind, object, WriteOptions.FOR_REAL);
    }

    /** Like {@link #create(String, Kind, HasMetadata)}. A dry run validates everything and stores nothing. */
    public <T extends HasMetadata> T create(String user, Kind<T> kind, T object, WriteOptions options) {
        if (Rbac.isSelfReview(kind)) {
            return rbac.review(request(user, "create", kind, object), kind, object);
        }
        ApiRequest request = request(user, "create", kind, object);
        if (kind.namespaced()) {
            lifecycle.admit(request);
        }
        return writer.create(request, kind, object, options.dryRun());
    }

    @Override
    public <T extends HasMetadata> T update(String user, Kind<T> kind, T object) {
        return update(user, kind, object, WriteOptions.FOR_REAL);
    }

    /** Like {@link #update(String, Kind, HasMetadata)}. A dry run validates everything and stores nothing. */
    public <T extends HasMetadata> T update(String user, Kind<T> kind, T object, WriteOptions options) {
        return writer.update(request(user, "update", kind, object), kind, object, options.dryRun());
    }

    @Override
    public <T extends HasMetadata> T updateStatus(String user, Kind<T> kind, T object) {
        return writer.status(request(user, "update status of", kind, object), kind, object);
    }

    @Override
    public Pod bind(String user, String namespace, String pod, String node) {
        return writer.bind(request(user, "bind", Kind.POD, namespace, pod), node);
    }

    @Override
    public <T extends HasMetadata> T patch(String user, Kind<T> kind, String namespace, String name, Patch patch) {
        return patch(new Target<>(user, kind, namespace, name), patch, WriteOptions.FOR_REAL);
    }

    /** Identifies the object to write and the user who performs the write. */
    public record Target<T extends HasMetadata>(String user, Kind<T> kind, String namespace, String name) {}

    /** Like {@link #patch(String, Kind, String, String, Patch)}. A dry run validates everything and stores nothing. */
    public <T extends HasMetadata> T patch(Target<T> target, Patch patch, WriteOptions options) {
        ApiRequest request = request(target.user(), "patch", target.kind(), target.namespace(), target.name());
        T current = writer.current(request, target.kind());
        T wanted = Patches.apply(request, target.kind(), current, patch, options.dryRun());
        return writer.update(request, target.kind(), wanted, options.dryRun());
    }

    @Override
    public <T extends HasMetadata> T scale(String user, Kind<T> kind, String namespace, String name, int replicas) {
        ApiRequest request = request(user, "scale", kind, namespace, name);
        T current = writer.current(request, kind);
        Object spec = ObjectShape.get(current, "spec");
        if (spec == null || !ObjectShape.has(spec.getClass(), "replicas")) {
            throw request.notFound();
        }
        if (replicas < 0) {
            throw request.invalid("spec.replicas: Invalid value: " + replicas + ": must be greater than or equal to 0");
        }
        T wanted = ObjectShape.with(current, "spec", ObjectShape.with(spec, "replicas", replicas));
        return writer.update(request, kind, wanted, false);
    }

    @Override
    public <T extends HasMetadata> void delete(
            String user, Kind<T> kind, String namespace, String name, DeleteOptions options) {
        ApiRequest request = request(user, "delete", kind, namespace, name);
        T current = writer.current(request, kind);
        deletions.delete(request, kind, current, options);
        if (kind.equals(Kind.NAMESPACE) && current.getMetadata().getDeletionTimestamp() == null) {
            lifecycle.terminate(name);
        }
    }

    @Override
    public void evict(String user, String namespace, String pod, DeleteOptions options) {
        ApiRequest request = request(user, "evict", Kind.POD, namespace, pod);
        Pod current = writer.current(request, Kind.POD);
        evictions.admit(this, current);
        deletions.delete(request, Kind.POD, writer.current(request, Kind.POD), options);
    }

    /**
     * Opens a watch. The listener immediately receives the changes since {@code resourceVersion}. After that, the
     * listener receives each change when the server stores it.
     *
     * @param resourceVersion if null, empty or {@code 0}, the existing objects are sent first as ADDED events
     * @throws io.jenkins.plugins.greyrelease.kube.KubeException EXPIRED if the version is older than the retained
     *     history
     */
    public <T extends HasMetadata> Watch watch(
            Kind<T> kind, String namespace, LabelSelector selector, String resourceVersion, WatchListener<T> listener) {
        LabelSelector wanted = selector == null ? Selector.EVERYTHING : selector;
        return watches.open(kind, namespace, wanted, missed(kind, namespace, resourceVersion), listener);
    }

    @Override
    public <T extends HasMetadata> Informer<T> informer(Kind<T> kind) {
        return caches.informer(kind);
    }

    /** The controllers' caches, whose lag can be configured. */
    public InformerCaches caches() {
        return caches;
    }

    /** The garbage collector, which can be slowed or stalled. */
    public GarbageCollector collector() {
        return collector;
    }

    /** Registers an observer that receives every stored change. Observers record traces and check invariants. */
    public void observe(StoredChange.Observer observer) {
        changeLog.observe(observer);
    }

    /** Adds a webhook. Webhooks are called in the order in which they were added. */
    public void webhook(AdmissionWebhook webhook) {
        writer.webhook(webhook);
    }

    public Rbac rbac() {
        return rbac;
    }

    /**
     * Sets which namespaces exist. Creating an object in any other namespace fails. By default every namespace exists.
     */
    public void namespaces(Set<String> known) {
        writer.namespaces(known);
    }

    /** Sets the Kubernetes version. By default the version is unknown, and the fields of all versions are stored. */
    public void kubernetes(KubernetesVersion version) {
        writer.kubernetes(version);
    }

    public KubernetesVersion kubernetes() {
        return writer.kubernetes();
    }

    /** Sets the eviction policy. By default all evictions are allowed. */
    public void evictions(EvictionPolicy policy) {
        evictions = policy;
    }

    /** Sets the interval of watch bookmarks. The default is one minute, and zero disables them. */
    public void bookmarkEvery(Duration interval) {
        watches.bookmarkEvery(interval);
    }

    /** Sets how many changes of each kind are retained for watches. The default is 2000. */
    public void historyWindow(int changes) {
        changeLog.window(changes);
    }

    /** Discards the change history. A watch that starts from an earlier resourceVersion then fails as expired. */
    public void compact() {
        changeLog.compact();
    }

    /** Authorizes a write of the given object. */
    void authorize(String user, String verb, Kind<?> kind, HasMetadata object) {
        ApiRequest request = request(user, verb, kind, object);
        authorize(user, verb, "", kind, request.namespace(), request.name());
    }

    /**
     * First checks that {@link #rbac} allows a call. Then checks that the server supports the resource kind. Throws if
     * either check fails. The simulated client runs this method before each call.
     */
    void authorize(String user, String verb, String subresource, Kind<?> kind, String namespace, String name) {
        if (!Rbac.isSelfReview(kind)) {
            ApiRequest request = request(user, verb, kind, namespace, name);
            rbac.check(namespace == null ? request.inAllNamespaces() : request, verb, subresource);
        }
        boolean absent = kind.equals(Kind.POD_METRICS) && metrics == null
                || kind.equals(Kind.NODE_METRICS) && nodeMetrics == null;
        // Namespace is not in KnownKinds, because that would change the hash of manifests that contain one.
        if (absent || !KnownKinds.serves(kind) && !kind.equals(Kind.NAMESPACE)) {
            throw request(user, verb, kind, namespace, name)
                    .refuse(Reason.NOT_FOUND, 404, "the server could not find the requested resource");
        }
    }

    private <T extends HasMetadata> List<StoredChange<T>> missed(
            Kind<T> kind, String namespace, String resourceVersion) {
        if (resourceVersion == null || resourceVersion.isEmpty() || resourceVersion.equals("0")) {
            return list(kind, namespace, null).stream()
                    .map(each -> new StoredChange<>(changeLog.version(), "", "create", kind, null, each))
                    .toList();
        }
        ApiRequest request = request("", "watch", kind, namespace, null);
        long since;
        try {
            since = Long.parseLong(resourceVersion);
        } catch (NumberFormatException e) {
            throw request.badRequest("resourceVersion: Invalid value: \"" + resourceVersion + "\"");
        }
        List<StoredChange<T>> missed = changeLog.since(kind, since);
        if (missed == null) {
            throw request.refuse(Reason.EXPIRED, 410, "too old resource version: " + since);
        }
        return missed;
    }

    private ApiRequest request(String user, String verb, Kind<?> kind, HasMetadata object) {
        ObjectMeta meta = object.getMetadata() == null ? new ObjectMeta() : object.getMetadata();
        return request(user, verb, kind, meta.getNamespace(), meta.getName());
    }

    private ApiRequest request(String user, String verb, Kind<?> kind, String namespace, String name) {
        String named = namespace == null || namespace.isEmpty() ? DEFAULT_NAMESPACE : namespace;
        return new ApiRequest(cluster, user, verb, kind, kind.namespaced() ? named : null, name);
    }
}
