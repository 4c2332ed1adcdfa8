package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.kube.fleet.EnvironmentsSpec;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes an {@link EnvironmentPlan}, without side effects. */
final class EnvironmentPlanner {

    private static final String ROOT_CA = Kind.CONFIG_MAP.named("kube-root-ca.crt");
    private static final String DEFAULT_ACCOUNT = Kind.SERVICE_ACCOUNT.named("default");

    private final TestEnvironmentArgs args;
    private final BaseNamespace base;
    private final EnvironmentsSpec settings;
    private final String namespace;
    private final PlanRemarks remarks = new PlanRemarks();
    private final SortedMap<String, ObjectNode> branch;
    private final ServiceGraph graph;

    /** @param supplied the objects of the branch's manifests and chart */
    EnvironmentPlanner(
            TestEnvironmentArgs args,
            BaseNamespace base,
            List<HasMetadata> supplied,
            EnvironmentsSpec settings,
            String namespace) {
        this.args = args;
        this.base = base;
        this.settings = settings;
        this.namespace = namespace;
        branch = BranchObjects.accepted(supplied, base, namespace, remarks);
        Map<String, ObjectNode> all = new TreeMap<>(base.objects());
        all.putAll(branch);
        branch.putAll(BranchObjects.withImages(all, args.changes().images(), remarks));
        graph = new ServiceGraph(base, branch, namespace);
    }

    /**
     * @param build identifies the build. Each build restarts the changed workloads, because it can reuse an image tag
     * @throws RefusedException listing all problems
     */
    EnvironmentPlan plan(String build) {
        SortedSet<String> changed = changed();
        PolicyCheck policies = new PolicyCheck(base, namespace);
        ServiceSelection selection = new ServiceSelection(graph, changed, args.dependencies(), policies, remarks);
        List<String> workloads =
                selection.own().stream().filter(graph.workloads()::contains).toList();
        Set<String> included = new TreeSet<>(selection.own());
        included.addAll(branch.keySet());
        workloads.forEach(each -> included.addAll(needs(each)));
        included.remove(ROOT_CA);
        if (workloads.isEmpty()) {
            remarks.problem("the branch changes no workload. Add one to 'images', 'manifests' or 'helm'");
        }
        remarks.throwIfRejected("environment " + namespace + " from " + base.name() + " in " + args.cluster());

        Set<String> ownServices = graph.names().services().stream()
                .filter(name -> included.contains(Kind.SERVICE.named(name)))
                .collect(Collectors.toSet());
        Map<String, ObjectNode> copies = new TreeMap<>();
        included.forEach(name ->
                copies.put(name, copy(AddressFields.rewritten(graph.objects().get(name), (key, text) -> graph.names()
                        .rewritten(text, ownServices)))));
        workloads.forEach(each -> copies.get(each)
                .withObject("/spec/template/metadata/annotations")
                .put(EnvironmentLabels.HASH, changed.contains(each) ? build : configHash(each, copies)));

        List<ObjectNode> shared =
                selection.shared().stream().map(graph.objects()::get).toList();
        Stream<ObjectNode> generated = Stream.of(
                        ResourceLimits.of(settings).stream(),
                        policies.copies().stream(),
                        shared.stream().map(each -> ObjectCopies.alias(each, base.name(), settings.clusterDomain())))
                .flatMap(each -> each)
                .map(this::copy);
        return new EnvironmentPlan(
                namespace,
                base.environmentLabels(),
                Stream.concat(generated, copies.values().stream()).toList(),
                workloads.stream().filter(changed::contains).toList(),
                workloads.stream().filter(each -> !changed.contains(each)).toList(),
                shared.stream().map(ObjectContent::name).toList(),
                remarks.notes());
    }

    private ObjectNode copy(ObjectNode object) {
        return ObjectCopies.of(object, base.name(), namespace);
    }

    /** A workload also counts as changed if the branch supplies its configuration. */
    private SortedSet<String> changed() {
        SortedSet<String> changed = new TreeSet<>();
        branch.forEach((name, object) -> {
            if (Contents.isWorkload(object) || Contents.is(object, Kind.SERVICE)) {
                changed.add(name);
            } else if (Contents.is(object, Kind.CONFIG_MAP) || ObjectContent.isSecret(object)) {
                changed.addAll(graph.users(name));
                if (graph.users(name).isEmpty()) {
                    remarks.note("no workload refers to " + name + ". If one should, also supply its manifest");
                }
            }
        });
        return changed;
    }

    /** Checks a workload, and returns the other objects that its pods use. */
    private Set<String> needs(String name) {
        ObjectNode workload = graph.objects().get(name);
        PodRules.check(workload, remarks);
        if (Contents.is(workload, Kind.DAEMON_SET)) {
            remarks.problem(name + " is changed, listed or calls a changed service, but a DaemonSet cannot be copied."
                    + " Use a base that runs it as a Deployment");
        }
        if (workload.at("/spec/paused").asBoolean()
                || workload.at("/metadata/labels").has(ReleaseLabels.RELEASE)) {
            remarks.note(name + " is paused or is being released. Its copy has the current pod template,"
                    + " which can differ from the running pods");
        }
        Set<String> used = new TreeSet<>();
        graph.objects().keySet().stream()
                .filter(each -> graph.users(each).contains(name))
                .forEach(used::add);
        PodSpec pod = Contents.template(workload).getSpec();
        String account = Kind.SERVICE_ACCOUNT.named(Objects.requireNonNullElse(pod.getServiceAccountName(), "default"));
        used.addAll(pullSecrets(name, workload.at("/spec/template/spec")));
        Optional.ofNullable(graph.objects().get(account)).ifPresent(each -> used.addAll(pullSecrets(account, each)));
        Stream.of(
                        PodNeeds.of(pod).stream().map(need -> need.kind().named(need.name())),
                        workload.at("/spec/template/spec/volumes").findValuesAsText("claimName").stream()
                                .map(Kind.PVC::named),
                        Stream.of(account).filter(each -> !each.equals(DEFAULT_ACCOUNT)))
                .flatMap(each -> each)
                .forEach(each -> {
                    used.add(each);
                    if (!graph.objects().containsKey(each)) {
                        remarks.problem(name + " needs " + missing(each));
                    }
                });
        return used;
    }

    /** A missing pull secret is no reason to reject the step, because the nodes can have their own credentials. */
    private List<String> pullSecrets(String user, JsonNode owner) {
        Map<Boolean, List<String>> byExistence = owner.path("imagePullSecrets").findValuesAsText("name").stream()
                .map(Kind.SECRET::named)
                .collect(Collectors.partitioningBy(graph.objects()::containsKey));
        byExistence.get(false).forEach(each -> remarks.note(user + " pulls images with " + missing(each)));
        return byExistence.get(true);
    }

    private static String missing(String object) {
        return object
                + (object.startsWith(Kind.SECRET.named(""))
                        ? ", which is not a copyable Secret of the base. If every branch may read it, label it with "
                                + EnvironmentLabels.COPYABLE + "=true. Otherwise, supply a test value in 'manifests'"
                        : ", which is not in the base. Supply it in 'manifests'");
    }

    /**
     * Returns a value that changes with the workload's configuration, so that the pods restart. The values of Secrets
     * are left out, because anyone who can read the pod could use the hash to guess them.
     */
    private String configHash(String workload, Map<String, ObjectNode> copies) {
        StringBuilder text = new StringBuilder();
        copies.forEach((name, copy) -> {
            if (!graph.users(name).contains(workload)) {
                return;
            }
            text.append(ObjectContent.withheld(copy));
            if (ObjectContent.isSecret(copy)) {
                text.append(base.secretVersions().get(name));
                AddressFields.read(
                        copy,
                        (key, value) -> graph.names().find(key, value).forEach(mention -> text.append(mention.form())));
            }
        });
        return Hashes.sha256(text.toString()).substring(0, 16);
    }
}
