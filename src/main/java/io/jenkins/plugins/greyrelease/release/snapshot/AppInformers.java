package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.informer.Informers;
import io.jenkins.plugins.greyrelease.kube.informer.ObjectKeys;
import io.jenkins.plugins.greyrelease.kube.informer.Reflector;
import io.jenkins.plugins.greyrelease.release.RouteName;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.traffic.Neighbour;
import io.jenkins.plugins.greyrelease.release.traffic.PreviewAddress;
import io.jenkins.plugins.greyrelease.release.traffic.ServicePins;
import io.jenkins.plugins.greyrelease.release.traffic.Track;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficObjects;
import io.jenkins.plugins.greyrelease.release.traffic.VersionServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Reads the app's objects in one cluster, from shared informer caches or, on demand, live from the API server.
 *
 * <p>The listener is called on any thread; everything else is confined to the release's executor.
 */
public final class AppInformers implements AutoCloseable {
    static final String SERVICE_NAME = "kubernetes.io/service-name";
    private final WorkloadModel model;
    private final Cluster cluster;
    private final Informers informers;
    private final RolloutSettings settings;
    private final LabelSelector selector;
    private final Runnable onChange;
    private final Set<String> watchedSliceKeys = new TreeSet<>();
    /** The cache index keys for the labels in the app's selector, used to find pods and revisions. */
    private final List<String> selected;

    private final List<String> selectedParked;
    private final List<String> ofTemplate;
    private final List<String> selecting;
    private final List<String> scaling;
    private final Reflector<HasMetadata> workloads;
    private final Reflector<HasMetadata> revisions;
    private final Reflector<Pod> pods;
    private final Reflector<Service> services;
    private final Reflector<EndpointSlice> slices;
    private final Reflector<HorizontalPodAutoscaler> hpas;
    private final Reflector<GenericKubernetesResource> scaledObjects;
    /**
     * The route caches. They are opened only if this process sets route weights, or if the release's previous process
     * has set them.
     */
    private final RouteInformers routes;

    private final PolicyInformers policies;
    private final List<Reflector<HasMetadata>> related;

    /** The dependencies shared by all apps of a process. */
    public record Shared(WorkloadModel model, Informers informers, TrafficBackends traffic) {}

    /**
     * @param selector the workload's selector
     * @param onChange called when an object of the app has changed
     */
    public AppInformers(
            Shared shared, Cluster cluster, RolloutSettings settings, LabelSelector selector, Runnable onChange) {
        this.model = shared.model();
        this.cluster = cluster;
        this.informers = shared.informers();
        this.settings = settings;
        this.selector = selector;
        this.onChange = onChange;
        selected = keys(selector.getMatchLabels(), ObjectKeys::label);
        selectedParked = keys(selector.getMatchLabels(), ObjectKeys::parked);
        Map<String, String> labels = settings.template().getMetadata().getLabels();
        ofTemplate = keys(labels, ObjectKeys::label);
        selecting = keys(labels, ObjectKeys::selects);
        scaling = List.of(ObjectKeys.scales(model.kind().kind(), settings.app()));
        workloads = open(model.kind());
        revisions = open(model.revisionKind());
        pods = open(Kind.POD);
        services = open(Kind.SERVICE);
        slices = open(Kind.ENDPOINT_SLICE);
        hpas = open(Kind.HPA);
        scaledObjects = open(Kind.SCALED_OBJECT);
        routes = new RouteInformers(shared.traffic(), cluster, informers, settings.namespace(), onChange);
        policies = new PolicyInformers(cluster, informers, settings.namespace(), onChange);
        related = model.related().stream().map(kind -> open(kind.untyped())).toList();
        related.forEach(cache -> cache.listen(List.of(ObjectKeys.EVERY), onChange));
        workloads.listen(workloadKeys(), onChange);
        if (expressionsOnly()) {
            revisions.listen(ofTemplate, onChange);
            revisions.listen(List.of(ObjectKeys.PARKED), onChange);
            pods.listen(ofTemplate, onChange);
        } else {
            revisions.listenAll(selected, onChange);
            revisions.listenAll(selectedParked, onChange);
            pods.listenAll(selected, onChange);
        }
        services.listen(selecting, onChange);
        hpas.listen(scaling, onChange);
        scaledObjects.listen(scaling, onChange);
        if (settings.traffic().setsRoutes()) {
            openTraffic(settings.traffic().routes());
        }
    }

    private static List<Kind<?>> kinds(WorkloadModel model) {
        return List.of(
                model.kind(),
                model.revisionKind(),
                Kind.POD,
                Kind.SERVICE,
                Kind.ENDPOINT_SLICE,
                Kind.HPA,
                Kind.SCALED_OBJECT);
    }

    private void openTraffic(List<String> named) {
        routes.open(named);
        policies.open(settings.namespace());
        RouteName.otherNamespaces(named).forEach(policies::open);
    }

    /**
     * Starts filling the caches of a namespace, so that they are ready when the first app is read.
     *
     * @return a callback to run when the caller no longer needs the caches
     */
    public static Runnable prefetch(WorkloadModel model, Cluster cluster, Informers informers, String namespace) {
        kinds(model).forEach(kind -> informers.acquire(cluster, kind, namespace));
        return () -> kinds(model).forEach(kind -> informers.release(cluster, kind, namespace));
    }

    /** Whether all caches have been filled. */
    public boolean synced() {
        // Open the route caches if the release has generated Services. Even if this process has no traffic options, it
        // must restore the routes that an earlier process modified.
        for (Service generated : services.find(List.of(ObjectKeys.label(ReleaseLabels.RELEASE, settings.release())))) {
            openTraffic(VersionServices.routes(generated));
        }
        if (policies.isDiscovering()) {
            return false;
        }
        for (Reflector<?> cache : all()) {
            if (!cache.synced()) {
                return false;
            }
        }
        return true;
    }

    /**
     * If a cache is disconnected, returns the monotonic time at which it lost its connection. Returns empty if all
     * caches are connected.
     */
    public Optional<Duration> unreachableSince() {
        List<Reflector<?>> disconnected = unreachable();
        return disconnected.isEmpty()
                ? policies.failingSince()
                : disconnected.stream()
                        .flatMap(r -> r.unreachableSince().stream())
                        .min(Duration::compareTo);
    }

    /** Returns why a cache is disconnected. */
    public Optional<KubeException> problem() {
        List<Reflector<?>> disconnected = unreachable();
        return disconnected.isEmpty()
                ? policies.problem()
                : disconnected.stream().flatMap(r -> r.problem().stream()).findFirst();
    }

    private List<Reflector<?>> unreachable() {
        List<Reflector<?>> disconnected = all();
        disconnected.removeIf(cache -> cache.unreachableSince().isEmpty());
        return disconnected;
    }

    /** Puts an object that this process has just written into the cache, without waiting for the watch event. */
    public void written(HasMetadata object) {
        if (model.kind().type().isInstance(object)) {
            workloads.written(object);
        } else if (model.revisionKind().type().isInstance(object)) {
            revisions.written(object);
        } else if (object instanceof HorizontalPodAutoscaler hpa) {
            hpas.written(hpa);
        } else if (object instanceof Service service) {
            services.written(service);
        } else if (object instanceof GenericKubernetesResource custom
                && Kind.SCALED_OBJECT.kind().equals(custom.getKind())) {
            scaledObjects.written(custom);
        } else {
            routes.written(object);
            if (object instanceof GenericKubernetesResource custom) {
                policies.written(custom);
            }
        }
    }

    /** The app's objects from the caches. */
    public AppObjects cached() {
        List<Service> found = services.find(selecting);
        Set<String> sliceKeys = new TreeSet<>();
        found.forEach(s ->
                sliceKeys.add(ObjectKeys.label(SERVICE_NAME, s.getMetadata().getName())));
        if (!watchedSliceKeys.containsAll(sliceKeys)) {
            TreeSet<String> newKeys = new TreeSet<>(sliceKeys);
            newKeys.removeAll(watchedSliceKeys);
            watchedSliceKeys.addAll(newKeys);
            slices.listen(newKeys, onChange);
        }
        Optional<HasMetadata> stable = workloads.get(settings.app());
        Optional<HasMetadata> canary = workloads.get(settings.canaryName());
        return new AppObjects(
                stable,
                canary,
                revisions(stable, canary),
                expressionsOnly() ? pods.find(ofTemplate) : pods.findAll(selected),
                found,
                slices.find(sliceKeys),
                hpas.find(scaling),
                scaledObjects.find(scaling),
                routes.isOpen()
                        ? new TrafficObjects(routes.all(), policies.all(), neighbours(found), routes.grants())
                        : TrafficObjects.NONE,
                related.stream().flatMap(cache -> cache.all().stream()).toList());
    }

    private List<Neighbour> neighbours(List<Service> candidates) {
        List<HasMetadata> sets = new ArrayList<>();
        List<Pod> others = new ArrayList<>();
        Map<String, String> labels = AppObjects.podLabels(settings.template());
        for (Service service : candidates) {
            Map<String, String> selected = ServicePins.selector(service);
            if (!VersionServices.isGenerated(service) && labels.entrySet().containsAll(selected.entrySet())) {
                sets.addAll(revisions.findAll(keys(selected, ObjectKeys::label)));
                others.addAll(pods.findAll(keys(selected, ObjectKeys::label)));
            }
        }
        return model.neighbours(sets, others, List.of(settings.app(), settings.canaryName()));
    }

    /**
     * Reads the app's objects directly from the API server; see {@link LiveAppReader}. The future fails with a
     * {@link KubeException}.
     */
    public CompletableFuture<AppObjects> live() {
        return new LiveAppReader(model, cluster, settings, selector).read(cached());
    }

    /**
     * Returns a selector for the pods of one version, for {@code kubectl -l}. It matches nothing if there are no such
     * pods.
     */
    public String selector(Track track) {
        return selector(model, selector, model.hash(cached(), settings, track));
    }

    /** See {@link PreviewAddress#of}. */
    public String preview() {
        return PreviewAddress.of(cached().routes(settings, Map.of()), settings.app());
    }

    /** Returns a selector for the app's pods of one revision. It matches nothing if the hash is empty. */
    public static String selector(WorkloadModel model, LabelSelector selector, String hash) {
        StringBuilder text = new StringBuilder();
        Optional.ofNullable(selector.getMatchLabels())
                .orElse(Map.of())
                .forEach((k, v) -> text.append(k).append('=').append(v).append(','));
        return text + model.revisionLabel() + "=" + hash;
    }

    /** Turns objects into the input of a decision. */
    public AppSnapshot snapshot(AppObjects objects, AppSnapshot.Frame frame) {
        return objects.snapshot(model.kind(), selector, settings, frame);
    }

    @Override
    public void close() {
        all().forEach(r -> r.removeListener(onChange));
        kinds(model).forEach(kind -> informers.release(cluster, kind, settings.namespace()));
        model.related().forEach(kind -> informers.release(cluster, kind.untyped(), settings.namespace()));
        routes.close();
        policies.close();
    }

    private List<Reflector<?>> all() {
        List<Reflector<?>> all =
                new ArrayList<>(List.of(workloads, revisions, pods, services, slices, hpas, scaledObjects));
        all.addAll(related);
        all.addAll(routes.reflectors());
        all.addAll(policies.reflectors());
        return all;
    }

    private <T extends HasMetadata> Reflector<T> open(Kind<T> kind) {
        Reflector<T> reflector = informers.acquire(cluster, kind, settings.namespace());
        reflector.listenState(onChange);
        return reflector;
    }

    private List<String> workloadKeys() {
        return List.of(ObjectKeys.name(settings.app()), ObjectKeys.name(settings.canaryName()));
    }

    /**
     * Returns the cached revisions that could belong to the app. A revision is included if it could match the selector,
     * or if the stable or canary workload owns it. "Parked" revisions, whose labels were temporarily removed by a
     * release, are included too.
     */
    private List<HasMetadata> revisions(Optional<HasMetadata> stable, Optional<HasMetadata> canary) {
        List<HasMetadata> found = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        if (expressionsOnly()) {
            keys.addAll(ofTemplate);
            keys.add(ObjectKeys.PARKED);
        } else {
            found.addAll(revisions.findAll(selected));
            found.addAll(revisions.findAll(selectedParked));
        }
        stable.ifPresent(d -> keys.add(ObjectKeys.owner(d.getMetadata().getUid())));
        canary.ifPresent(d -> keys.add(ObjectKeys.owner(d.getMetadata().getUid())));
        found.addAll(revisions.find(keys));
        Map<String, HasMetadata> byName = new TreeMap<>();
        found.forEach(each -> byName.put(each.getMetadata().getName(), each));
        return List.copyOf(byName.values());
    }

    /**
     * Whether the selector has no {@code matchLabels}. In that case, the caches are searched for objects that have any
     * of the pod template's labels.
     */
    private boolean expressionsOnly() {
        return selected.isEmpty();
    }

    private static List<String> keys(Map<String, String> labels, BiFunction<String, String, String> key) {
        List<String> keys = new ArrayList<>();
        new TreeMap<>(labels == null ? Map.of() : labels).forEach((k, v) -> keys.add(key.apply(k, v)));
        return keys;
    }
}
