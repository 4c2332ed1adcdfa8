package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.objects.JournalDiff;
import io.jenkins.plugins.greyrelease.release.objects.KeptObject;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The differences between two revisions of a Helm release, and the rules that need no cluster. */
public record ChartChanges(String namespace, List<HasMetadata> before, List<HasMetadata> after) {

    private static final int MAX_LINES_PER_OBJECT = 60;
    private static final Pattern BOOKKEEPING =
            Pattern.compile("(grey-release|meta\\.helm\\.sh)/.*|app\\.kubernetes\\.io/managed-by");
    private static final Pattern VERSION_LABEL =
            Pattern.compile("\\S+: [-+] metadata\\.labels\\.(chart|helm\\.sh/chart|app\\.kubernetes\\.io/version): .*");
    private static final Pattern WHOLE_OBJECT = Pattern.compile("\\S+: (created|deleted|removed).*");

    static final String PLAIN_UPGRADE = "Make this change separately, with a plain 'helm upgrade'";

    private static Optional<HasMetadata> find(List<HasMetadata> objects, HasMetadata wanted) {
        return objects.stream()
                .filter(each -> each.getMetadata()
                                .getNamespace()
                                .equals(wanted.getMetadata().getNamespace())
                        && Objects.equals(
                                each.getMetadata().getName(),
                                wanted.getMetadata().getName())
                        && each.getKind().equals(wanted.getKind()))
                .findFirst();
    }

    /** Returns the object's content in the old revision, or an empty object. */
    public ObjectNode previous(HasMetadata object) {
        return find(before, object).map(ObjectContent::of).orElseGet(Json::createObjectNode);
    }

    /** Returns the object's content in the new revision, or an empty object. */
    ObjectNode declared(HasMetadata object) {
        return find(after, object).map(ObjectContent::of).orElseGet(Json::createObjectNode);
    }

    /** Like {@link #previous(HasMetadata)}, but also covers the Deployment that a failed installation has created. */
    public ObjectNode previous(HasMetadata object, Optional<HasMetadata> live) {
        if (!before.isEmpty() || live.filter(Workloads::isBeingInstalled).isEmpty()) {
            return previous(object);
        }
        ObjectNode declared = ObjectContent.of(live.orElseThrow());
        Stream.of("/metadata/labels", "/metadata/annotations").forEach(map -> declared.at(map)
                .properties()
                .removeIf(entry -> BOOKKEEPING.matcher(entry.getKey()).matches()));
        return declared;
    }

    public List<HasMetadata> dropped() {
        return before.stream().filter(each -> find(after, each).isEmpty()).toList();
    }

    public List<HasMetadata> created() {
        return after.stream().filter(each -> find(before, each).isEmpty()).toList();
    }

    public List<KeptObject> kept(List<HasMetadata> objects) {
        return objects.stream()
                .flatMap(each -> KeptObject.of(each, namespace).stream())
                .toList();
    }

    /** Whether the object is compared with the cluster. The release's role covers only the ordinary kinds of an app. */
    public boolean isCompared(HasMetadata object) {
        return namespace.equals(object.getMetadata().getNamespace())
                && !(object instanceof GenericKubernetesResource)
                && object.getMetadata().getName() != null
                && new ObjectKinds(List.of()).allowed(ObjectContent.of(object)).isPresent();
    }

    /** Returns why Helm would replace or remove pods although the workloads are held. */
    public List<String> problems() {
        Stream<String> removed = dropped().stream()
                .filter(each -> WorkloadKind.of(each)
                        .filter(WorkloadKind::updatesInPlace)
                        .isPresent())
                .map(each -> Workloads.named(each) + " would be deleted before the first batch. " + PLAIN_UPGRADE);
        return Stream.concat(
                        after.stream()
                                .filter(each -> each.getApiVersion().equals("apps/v1"))
                                .flatMap(each ->
                                        problem(each).map(reason -> Workloads.named(each) + " " + reason).stream()),
                        removed)
                .toList();
    }

    private Optional<String> problem(HasMetadata workload) {
        JsonNode old = previous(workload).path("spec");
        JsonNode spec = ObjectContent.of(workload).path("spec");
        if (!old.isMissingNode()
                && !isCompared(workload)
                && !old.path("template").equals(spec.path("template"))) {
            return Optional.of("would change, but only workloads in namespace " + namespace
                    + " can be released in batches. " + PLAIN_UPGRADE);
        }
        return Optional.empty();
    }

    /** Returns why Helm must not change the replica count of a running Deployment. */
    public Optional<String> replicasProblem(HasMetadata file, HasMetadata live) {
        JsonNode wanted = ObjectContent.of(file).at("/spec/replicas");
        int running = Workloads.replicas(live);
        if (wanted.isMissingNode() && previous(file).path("spec").has("replicas") && running > 1) {
            return Optional.of(Workloads.named(live) + " would fall from " + running
                    + " pods to 1, because the chart no longer sets spec.replicas. " + PLAIN_UPGRADE
                    + ", when the load is low");
        }
        return wanted.asInt(running) < running && ManifestRules.isInternal(ObjectContent.of(live))
                ? Optional.of(Workloads.named(live) + " would fall from " + running + " pods to " + wanted
                        + " while a failover or another operation controls its size. Set the chart's replica count to "
                        + running + ", or wait for that operation to end")
                : Optional.empty();
    }

    /** Describes all changes except the pod templates of held workloads, which the plan shows separately. */
    public List<String> diff(List<ObjectChange> compared) {
        Stream<ObjectChange> others = after.stream()
                .filter(each -> !isCompared(each))
                .map(each -> new ObjectChange(previous(each), ObjectContent.of(each), ObjectContent.of(each)));
        return condensed(Stream.concat(
                        Stream.concat(compared.stream(), others)
                                .filter(ObjectChange::differs)
                                .flatMap(ChartChanges::lines),
                        dropped().stream()
                                .map(each -> Workloads.named(each) + ": "
                                        + (KeptObject.hasPolicy(each)
                                                ? "removed from the chart, but not deleted"
                                                : KeptObject.of(each, namespace).isPresent()
                                                        ? "deleted when the release ends"
                                                        : "deleted before the first batch")))
                .toList());
    }

    /** A log shows only the first lines. Most charts repeat their version in the labels of every object. */
    private static List<String> condensed(List<String> lines) {
        Map<String, List<String>> labels = lines.stream()
                .filter(VERSION_LABEL.asMatchPredicate())
                .collect(Collectors.groupingBy(
                        line -> line.substring(line.indexOf(": ")), LinkedHashMap::new, Collectors.toList()));
        return Stream.concat(
                        lines.stream()
                                .filter(VERSION_LABEL.asMatchPredicate().negate())
                                .sorted(Comparator.comparing(
                                        line -> !WHOLE_OBJECT.matcher(line).matches())),
                        labels.entrySet().stream()
                                .map(same -> same.getValue().size() == 1
                                        ? same.getValue().get(0)
                                        : CountText.of(same.getValue().size(), "object") + same.getKey()))
                .toList();
    }

    private static Stream<String> lines(ObjectChange change) {
        List<String> lines = JournalDiff.lines(change);
        return lines.size() <= MAX_LINES_PER_OBJECT
                ? lines.stream()
                : Stream.concat(
                        lines.stream().limit(MAX_LINES_PER_OBJECT),
                        Stream.of(change.named() + ": and "
                                + CountText.of(lines.size() - MAX_LINES_PER_OBJECT, "more change")));
    }
}
