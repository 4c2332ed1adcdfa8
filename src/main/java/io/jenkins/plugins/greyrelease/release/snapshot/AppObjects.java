package io.jenkins.plugins.greyrelease.release.snapshot;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.AppRoutes;
import io.jenkins.plugins.greyrelease.release.traffic.AppServices;
import io.jenkins.plugins.greyrelease.release.traffic.ServicePins;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficObjects;
import io.jenkins.plugins.greyrelease.release.traffic.VersionServices;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The objects that were read for an app, before filtering. Some of them might belong to other apps. */
public record AppObjects(
        Optional<? extends HasMetadata> stable,
        Optional<? extends HasMetadata> canary,
        List<? extends HasMetadata> revisions,
        List<Pod> pods,
        List<Service> services,
        List<EndpointSlice> slices,
        List<HorizontalPodAutoscaler> hpas,
        List<GenericKubernetesResource> scaledObjects,
        TrafficObjects traffic,
        List<HasMetadata> related) {
    private static final String KEDA_DEFAULT_KIND = "Deployment";

    /** The snapshot of the app, without objects of other apps. */
    AppSnapshot snapshot(Kind<?> kind, LabelSelector selector, RolloutSettings settings, AppSnapshot.Frame frame) {
        List<Pod> own = pods.stream()
                .filter(p -> Selector.matches(selector, p.getMetadata().getLabels()))
                .toList();
        return new AppSnapshot(
                stable,
                canary,
                relevantRevisions(selector),
                own,
                serving(own),
                hpas.stream()
                        .filter(h -> kind.kind()
                                        .equals(h.getSpec().getScaleTargetRef().getKind())
                                && settings.app()
                                        .equals(h.getSpec().getScaleTargetRef().getName()))
                        .toList(),
                scaledObjects.stream()
                        .filter(s -> scales(s, kind, settings.app()))
                        .toList(),
                routes(settings, frame.gatewayEpochs()),
                frame.rejectedWrites(),
                frame.now(),
                frame.progressedAt(),
                frame.live(),
                frame.lastHandledCommand(),
                related);
    }

    /** Returns the app's routing. It is empty if the release does not modify routes and has not generated a Service. */
    AppRoutes routes(RolloutSettings settings, Map<String, List<String>> gatewayEpochs) {
        if (!settings.traffic().setsRoutes()
                && services.stream().noneMatch(each -> VersionServices.isGeneratedBy(each, settings.release()))) {
            return AppRoutes.NONE;
        }
        Map<String, String> labels = new HashMap<>(podLabels(settings.template()));
        stable.ifPresent(each -> labels.entrySet()
                .retainAll(podLabels(WorkloadFields.template(each)).entrySet()));
        Map<String, String> hashes = new HashMap<>();
        pods.forEach(
                pod -> hashes.put(pod.getMetadata().getName(), Workloads.label(pod, TemplateHash.POD_TEMPLATE_HASH)));
        Map<String, Set<String>> versions = new HashMap<>();
        readyByService()
                .forEach((service, ready) -> versions.put(
                        service,
                        ready.stream().map(hashes::get).filter(Objects::nonNull).collect(Collectors.toSet())));
        List<Service> candidates =
                services.stream().filter(AppObjects::reachesPods).toList();
        return AppRoutes.of(traffic, new AppServices(settings.release(), candidates, labels, versions), gatewayEpochs);
    }

    /** The labels of a pod template. */
    public static Map<String, String> podLabels(PodTemplateSpec template) {
        return Optional.ofNullable(template.getMetadata())
                .map(ObjectMeta::getLabels)
                .orElse(Map.of());
    }

    /**
     * Returns the revisions that match the selector or that the stable or canary workload owns. Also includes revisions
     * whose labels a release has temporarily removed ("parked").
     */
    List<? extends HasMetadata> relevantRevisions(LabelSelector selector) {
        return revisions.stream()
                .filter(revision -> concerns(revision, selector))
                .toList();
    }

    private boolean concerns(HasMetadata revision, LabelSelector selector) {
        return Selector.matches(selector, revision.getMetadata().getLabels())
                || Workloads.isParked(revision)
                || stable.filter(d -> owns(d, revision)).isPresent()
                || canary.filter(d -> owns(d, revision)).isPresent();
    }

    private static boolean owns(HasMetadata owner, HasMetadata object) {
        return object.getMetadata().getOwnerReferences() != null
                && object.getMetadata().getOwnerReferences().stream()
                        .anyMatch(o -> owner.getMetadata().getUid().equals(o.getUid()));
    }

    private static boolean scales(GenericKubernetesResource scaledObject, Kind<?> workload, String app) {
        Object kind = scaledObject.get("spec", "scaleTargetRef", "kind");
        return app.equals(scaledObject.get("spec", "scaleTargetRef", "name"))
                && workload.kind().equals(kind == null ? KEDA_DEFAULT_KIND : kind);
    }

    /**
     * Returns the names of the serving pods. A pod is serving if at least one Service selects it and it is a ready
     * endpoint of every Service that selects it.
     */
    public Optional<Set<String>> serving(List<Pod> own) {
        List<Service> selecting = services.stream()
                .filter(AppObjects::reachesPods)
                .filter(this::showsServingPods)
                .filter(s -> own.stream().anyMatch(p -> selects(s, p))
                        || stable.filter(d -> selects(
                                        s,
                                        WorkloadFields.template(d).getMetadata().getLabels()))
                                .isPresent())
                .toList();
        if (selecting.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Set<String>> ready = readyByService();
        Set<String> serving = new HashSet<>();
        for (Pod pod : own) {
            String name = pod.getMetadata().getName();
            boolean selected = false;
            boolean everywhere = true;
            for (Service service : selecting) {
                if (selects(service, pod)) {
                    selected = true;
                    everywhere &= ready.getOrDefault(service.getMetadata().getName(), Set.of())
                            .contains(name);
                }
            }
            if (selected && everywhere) {
                serving.add(name);
            }
        }
        return Optional.of(serving);
    }

    /**
     * Whether this Service's endpoints can be trusted to show which pods are serving. Endpoints lag behind after a
     * Service is created or its selector changes. If the pods were treated as not serving during that lag, the release
     * would undo its own traffic switch. A Service whose selector the release has changed is therefore ignored, and the
     * per-version copies of that Service are used instead.
     */
    private boolean showsServingPods(Service service) {
        String name = service.getMetadata().getName();
        if (VersionServices.isGenerated(service)) {
            // A stable Service that temporarily selects all versions has also had its selector changed.
            return ServicePins.hash(service).isPresent()
                    && slices.stream().anyMatch(slice -> Workloads.label(slice, AppInformers.SERVICE_NAME)
                            .equals(name));
        }
        return ServicePins.hash(service).isEmpty()
                || services.stream().noneMatch(each -> VersionServices.isGeneratedFrom(each, service));
    }

    private static boolean selects(Service service, Pod pod) {
        return selects(service, pod.getMetadata().getLabels());
    }

    private static boolean selects(Service service, Map<String, String> labels) {
        return labels != null
                && labels.entrySet().containsAll(service.getSpec().getSelector().entrySet());
    }

    private Map<String, Set<String>> readyByService() {
        Map<String, Set<String>> ready = new HashMap<>();
        for (EndpointSlice slice : slices) {
            String service = Optional.ofNullable(slice.getMetadata().getLabels())
                    .map(l -> l.get(AppInformers.SERVICE_NAME))
                    .orElse("");
            for (Endpoint endpoint : Optional.ofNullable(slice.getEndpoints()).orElse(List.of())) {
                Boolean isReady = endpoint.getConditions() == null
                        ? null
                        : endpoint.getConditions().getReady();
                // According to the Kubernetes API, an endpoint without a ready condition counts as ready.
                if (endpoint.getTargetRef() != null && !Boolean.FALSE.equals(isReady)) {
                    ready.computeIfAbsent(service, s -> new HashSet<>())
                            .add(endpoint.getTargetRef().getName());
                }
            }
        }
        return ready;
    }

    /**
     * Whether Kubernetes creates endpoints for the Service's pods. No endpoints are created if the Service has no
     * selector or has the type ExternalName (see upstream's endpointslice_controller.go).
     */
    public static boolean reachesPods(Service service) {
        Map<String, String> selector = service.getSpec().getSelector();
        return selector != null
                && !selector.isEmpty()
                && !"ExternalName".equals(service.getSpec().getType());
    }
}
