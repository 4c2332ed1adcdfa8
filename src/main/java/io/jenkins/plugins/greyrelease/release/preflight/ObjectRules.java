package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.objects.PodReferences;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for changing an object while the app's old pods are running. Objects are applied before the first batch, so
 * each change must work for both versions, and must not affect other apps. This class makes no API calls.
 *
 * @param own the running pod templates of the workloads that the manifests contain, by name such as
 *     {@code deployment/cart}
 * @param updated the new pod templates of those workloads that change
 * @param others the pod templates of all other workloads in the namespace
 */
public record ObjectRules(
        ReleaseSpec spec,
        Map<String, PodTemplateSpec> own,
        Map<String, PodTemplateSpec> updated,
        Map<String, PodTemplateSpec> others) {
    private static final String REMOVE =
            ". Remove it from the manifests, or make it equal to the object in the cluster";

    /** @param running all workloads of the namespace */
    public static ObjectRules of(
            ReleaseSpec spec,
            List<HasMetadata> declared,
            Map<String, PodTemplateSpec> updated,
            List<HasMetadata> running) {
        Set<String> names = declared.stream().map(Workloads::named).collect(Collectors.toSet());
        Map<Boolean, Map<String, PodTemplateSpec>> templates = running.stream()
                .filter(each -> !Workloads.isCanary(each))
                .collect(Collectors.partitioningBy(
                        each -> names.contains(Workloads.named(each)),
                        Collectors.toMap(Workloads::named, WorkloadFields::template)));
        return new ObjectRules(spec, new TreeMap<>(templates.get(true)), updated, new TreeMap<>(templates.get(false)));
    }

    /** Returns why the change must not be made. */
    public List<String> problems(ObjectPlanner.Planned planned, boolean acceptsSharedConfig) {
        return planned
                .live()
                .flatMap(this::owner)
                .or(() -> otherApp(planned))
                .or(() -> harm(planned, acceptsSharedConfig))
                .map(reason -> planned.change().named() + " " + reason)
                .stream()
                .toList();
    }

    /** Returns how the change would harm running pods. */
    public Optional<String> harm(ObjectPlanner.Planned planned, boolean acceptsSharedConfig) {
        return sharedConfig(planned.change())
                .filter(reason -> !acceptsSharedConfig)
                .map(reason -> reason
                        + ". Old pods would get the new content too, so no batch would protect them. Add a hash of the content to the"
                        + " object's name, as the generators of kustomize do, or set 'sharedConfig' to 'accept'")
                .or(() -> podsCutOff(planned));
    }

    public Optional<String> sharedConfigWarning(ObjectChange change) {
        return sharedConfig(change)
                .map(reason ->
                        change.named() + " " + reason + ". The change reaches those pods before the first batch");
    }

    /** Returns why the existing object is not this release's to change. */
    public Optional<String> owner(HasMetadata live) {
        if (ManifestRules.isInternal(ObjectContent.of(live))) {
            return Optional.of(
                    "is managed by another Grey Release step, or is part of a release or failover in progress. Wait until that operation has ended, or remove the object from the manifests");
        }
        Optional<String> otherApp = AppliedBy.of(live).map(AppliedBy::app).filter(app -> !app.equals(spec.app()));
        if (otherApp.isPresent()) {
            return Optional.of("belongs to the app " + otherApp.get() + REMOVE
                    + ". To move it to this app, remove its annotation " + ReleaseLabels.APPLIED_BY);
        }
        return Workloads.controller(live.getMetadata())
                .map(owner -> owner.getKind() + "/" + owner.getName())
                .or(() -> ManagingTool.of(live)
                        .filter(tool -> !spec.gitopsHandled())
                        .map(ManagingTool::title))
                .map(owner -> "is managed by " + owner + ", which would revert the change" + REMOVE);
    }

    /**
     * An object belongs to another app if it serves that app's workloads and none of this app's, before or after the
     * change.
     */
    private Optional<String> otherApp(ObjectPlanner.Planned planned) {
        for (JsonNode object :
                List.of(planned.change().before(), planned.change().admitted())) {
            List<String> served = matching(others, object);
            boolean servesOwn = !matching(own, object).isEmpty();
            // A new ConfigMap or Secret harms no workload that references it already.
            boolean isNewData = planned.change().creates() && !object.has("spec");
            if (!served.isEmpty() && !servesOwn && !isNewData) {
                return Optional.of(
                        "belongs to " + String.join(", ", served) + ", which is not in the manifests" + REMOVE);
            }
        }
        return Optional.empty();
    }

    private static List<String> matching(Map<String, PodTemplateSpec> workloads, JsonNode object) {
        return workloads.keySet().stream()
                .filter(name -> serves(object, name, workloads.get(name)))
                .sorted()
                .toList();
    }

    private static boolean serves(JsonNode object, String workload, PodTemplateSpec template) {
        JsonNode spec = object.path("spec");
        Map<String, String> labels = AppObjects.podLabels(template);
        return switch (object.path("kind").asText()) {
            case "Service" ->
                !spec.path("selector").isEmpty()
                        && labels.entrySet()
                                .containsAll(
                                        Json.textFields(spec.path("selector")).entrySet());
            case "PodDisruptionBudget" -> selects(spec.path("selector"), labels);
            case "NetworkPolicy" -> selects(spec.path("podSelector"), labels);
            case "HorizontalPodAutoscaler", "ScaledObject" -> workload.equals(scaleTarget(object));
            default -> new PodReferences(template).uses(ObjectContent.named(object));
        };
    }

    /** Returns the workload that an autoscaler scales, such as {@code deployment/cart}. */
    public static String scaleTarget(JsonNode autoscaler) {
        JsonNode target = autoscaler.at("/spec/scaleTargetRef");
        return target.path("kind").asText("Deployment").toLowerCase(Locale.ROOT) + "/"
                + target.path("name").asText();
    }

    private static boolean selects(JsonNode selector, Map<String, String> labels) {
        return selector.isObject() && Selector.matches(Json.convertValue(selector, LabelSelector.class), labels);
    }

    /** Describes the keys that change or disappear while running pods read them. Added keys are harmless. */
    private Optional<String> sharedConfig(ObjectChange change) {
        Set<String> keys = new TreeSet<>();
        Set<String> readers = new TreeSet<>();
        for (String field : List.of("data", "binaryData")) {
            change.before().path(field).properties().stream()
                    .filter(entry -> !entry.getValue()
                            .equals(change.admitted().path(field).path(entry.getKey())))
                    .forEach(entry -> Stream.concat(own.entrySet().stream(), others.entrySet().stream())
                            .filter(workload ->
                                    new PodReferences(workload.getValue()).reads(change.named(), entry.getKey()))
                            .forEach(workload -> {
                                keys.add("'" + entry.getKey() + "'");
                                readers.add(workload.getKey());
                            }));
        }
        return keys.isEmpty()
                ? Optional.empty()
                : Optional.of("changes " + String.join(", ", keys) + ", which the running pods of "
                        + String.join(", ", readers) + " read");
    }

    /**
     * Finds a Service change that would stop requests from reaching pods. The new Service must work for the old pods.
     * The old Service must work for the new pods too, because a rollback restores it while they still serve.
     */
    private Optional<String> podsCutOff(ObjectPlanner.Planned planned) {
        if (!(planned.live().orElse(null) instanceof Service before)
                || !(planned.predicted() instanceof Service after)) {
            return Optional.empty();
        }
        Stream<String> forward = own.keySet().stream()
                .flatMap(name -> cutOff(before, after, own.get(name), "the running pods of " + name).stream());
        Stream<String> back = updated.keySet().stream()
                .filter(name -> ServicePortCheck.selects(before, own.get(name)))
                .flatMap(name -> cutOff(after, before, updated.get(name), "the new pods of " + name).stream())
                .map(reason -> "could not be rolled back safely: it " + reason);
        return Stream.concat(forward, back).findFirst();
    }

    private static Optional<String> cutOff(Service from, Service to, PodTemplateSpec template, String pods) {
        if (!ServicePortCheck.selects(from, template)) {
            return Optional.empty();
        }
        if (!ServicePortCheck.selects(to, template)) {
            return Optional.of("would stop selecting " + pods + ". Select only labels that both versions have");
        }
        return to.getSpec().getPorts().stream()
                .filter(port -> from.getSpec().getPorts().stream()
                        .anyMatch(old -> isSamePort(old, port)
                                && !ServicePortCheck.target(old).equals(ServicePortCheck.target(port))))
                .filter(port -> !ServicePortCheck.declares(template, ServicePortCheck.target(port)))
                .findFirst()
                .map(port -> "would send port " + port.getPort() + " to target port " + ServicePortCheck.target(port)
                        + ", which " + pods
                        + " do not declare. Change the port in three releases: name the container port, then use that name as"
                        + " the Service's targetPort, and then change the number");
    }

    /** Finds existing routes that would be pointed to a new Service that cannot reach the running pods. */
    public List<String> routesWithoutPods(List<ObjectPlanner.Planned> changes) {
        List<String> problems = new ArrayList<>();
        for (ObjectPlanner.Planned planned : changes) {
            if (planned.change().creates()
                    && planned.predicted() instanceof Service service
                    && reachesOnlyNewPods(service)) {
                changes.stream()
                        .map(ObjectPlanner.Planned::change)
                        .filter(route -> route.routes()
                                && !route.creates()
                                && ObjectChange.mentions(
                                        route.after(), planned.change().name()))
                        .forEach(
                                route -> problems.add(
                                        route.named() + " would send requests to "
                                                + planned.change().named()
                                                + " before the first batch, but that Service reaches only the new pods. Change the route in a later release"));
            }
        }
        return problems;
    }

    private boolean reachesOnlyNewPods(Service service) {
        return updated.values().stream().anyMatch(template -> ServicePortCheck.selects(service, template))
                && own.values().stream()
                        .noneMatch(template -> ServicePortCheck.selects(service, template)
                                && service.getSpec().getPorts().stream()
                                        .noneMatch(port ->
                                                ServicePortCheck.lacks(template, ServicePortCheck.target(port))));
    }

    private static boolean isSamePort(ServicePort one, ServicePort other) {
        return Objects.equals(one.getPort(), other.getPort()) && Objects.equals(one.getProtocol(), other.getProtocol())
                || Objects.equals(one.getName(), other.getName());
    }
}
