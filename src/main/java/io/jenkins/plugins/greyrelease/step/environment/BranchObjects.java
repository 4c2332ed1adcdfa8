package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks the untrusted objects of a branch, and sets the branch's images. */
final class BranchObjects {

    private static final List<Kind<?>> ALLOWED = List.of(
            Kind.DEPLOYMENT,
            Kind.STATEFUL_SET,
            Kind.JOB,
            Kind.SERVICE,
            Kind.CONFIG_MAP,
            Kind.SECRET,
            Kind.SERVICE_ACCOUNT,
            Kind.PVC);

    /** Kinds that an app's manifests commonly include, but that the app does not need in order to start. */
    private static final Set<String> SKIPPED = Set.of(
            "CronJob",
            "DestinationRule",
            "GRPCRoute",
            "HTTPRoute",
            "HorizontalPodAutoscaler",
            "Ingress",
            "IngressRoute",
            "Namespace",
            "NetworkPolicy",
            "PodDisruptionBudget",
            "PodMonitor",
            "PrometheusRule",
            "ScaledObject",
            "ServiceMonitor",
            "VerticalPodAutoscaler",
            "VirtualService");

    private BranchObjects() {}

    /** Returns the objects to apply, by names such as {@code service/cart}. */
    static SortedMap<String, ObjectNode> accepted(
            List<HasMetadata> objects, BaseNamespace base, String namespace, PlanRemarks remarks) {
        SortedMap<String, ObjectNode> accepted = new TreeMap<>();
        for (HasMetadata each : objects) {
            ObjectNode object = ObjectContent.of(each);
            String name = ObjectContent.named(object);
            String in = object.at("/metadata/namespace").asText(namespace);
            if (SKIPPED.contains(each.getKind())) {
                remarks.note(name + " is skipped, because a branch cannot add this kind to an environment");
            } else if (ALLOWED.stream().noneMatch(kind -> Contents.is(object, kind))) {
                remarks.problem(name + " is not allowed. Remove it. A branch can supply only these kinds: "
                        + ALLOWED.stream().map(Kind::kind).collect(Collectors.joining(", ")));
            } else if (!in.equals(namespace) && !in.equals(base.name())) {
                remarks.problem(name + " is in namespace " + in + ". Remove its metadata.namespace");
            } else if (!NamePatterns.NAME.matcher(ObjectContent.name(object)).matches()) {
                remarks.problem("the name of " + name + " " + NamePatterns.NAME_ALLOWED);
            } else if (accepted.put(name, object) != null) {
                remarks.problem(name + " is defined twice. Remove one definition");
            } else {
                checkContent(name, object, remarks);
            }
        }
        return accepted;
    }

    private static void checkContent(String name, ObjectNode object, PlanRemarks remarks) {
        if (Contents.isToken(object)) {
            remarks.problem(name + " requests the token of a service account. Remove it");
        }
        if (Contents.claims(object).stream()
                .anyMatch(claim -> ObjectCopies.EXISTING_DATA.stream().anyMatch(claim.path("spec")::has))) {
            remarks.problem(name + " claims a volume with existing data. Remove these fields from the claim: "
                    + String.join(", ", ObjectCopies.EXISTING_DATA));
        }
        if (Contents.is(object, Kind.SERVICE_ACCOUNT)
                && !object.at("/metadata/annotations").isEmpty()) {
            remarks.note("the annotations of " + name + " are removed, because they can grant a cloud identity");
        }
    }

    /** Returns the workloads that get an image. A key of {@code images} is {@code NAME} or {@code NAME/CONTAINER}. */
    static Map<String, ObjectNode> withImages(
            Map<String, ObjectNode> objects, Map<String, String> images, PlanRemarks remarks) {
        Map<String, ObjectNode> changed = new TreeMap<>();
        List<ObjectNode> workloads =
                objects.values().stream().filter(Contents::isWorkload).toList();
        images.forEach((key, image) -> {
            String[] path = key.split("/");
            List<ObjectNode> named = workloads.stream()
                    .filter(each -> ObjectContent.name(each).equals(path[0]))
                    .toList();
            if (named.isEmpty()) {
                remarks.problem("'images' names '" + path[0] + "', which is not a workload of the base or the branch"
                        + NameSuggestions.hint(
                                path[0],
                                workloads.stream().map(ObjectContent::name).toList())
                        + ". Correct the name, or add its manifest");
            }
            for (ObjectNode each : named) {
                ObjectNode copy = changed.computeIfAbsent(ObjectContent.named(each), any -> each.deepCopy());
                List<ObjectNode> targets = targets(copy, path, image);
                targets.forEach(container -> container.put("image", image));
                if (targets.isEmpty()) {
                    remarks.problem("no container of " + ObjectContent.named(each) + " matches '" + key
                            + "' in 'images'. Use one of these keys: "
                            + Contents.containers(each).stream()
                                    .map(container -> path[0] + "/"
                                            + container.path("name").asText())
                                    .collect(Collectors.joining(", ")));
                }
            }
        });
        return changed;
    }

    private static List<ObjectNode> targets(ObjectNode workload, String[] path, String image) {
        List<ObjectNode> all = Contents.containers(workload);
        List<ObjectNode> matching = all.stream()
                .filter(each -> path.length > 1
                        ? each.path("name").asText().equals(path[1])
                        : PodImages.path(each.path("image").asText()).equals(PodImages.path(image)))
                .toList();
        boolean hasOnlyOne = workload.at("/spec/template/spec/containers").size() == 1;
        return matching.isEmpty() && path.length == 1 && hasOnlyOne ? all.subList(0, 1) : matching;
    }
}
