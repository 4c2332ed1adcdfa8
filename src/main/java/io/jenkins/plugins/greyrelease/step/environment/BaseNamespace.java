package io.jenkins.plugins.greyrelease.step.environment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.traffic.VersionServices;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A snapshot of the namespace that an environment starts from. It omits the canaries and per-version Services of
 * releases, and every Secret that must not be copied.
 *
 * @param objects the declared content of each object, by a name such as {@code service/cart}
 * @param secretVersions the resourceVersion of each Secret, by the same names
 */
record BaseNamespace(
        String name,
        Map<String, String> labels,
        SortedMap<String, ObjectNode> objects,
        Map<String, String> secretVersions) {

    static final String ENFORCE = "pod-security.kubernetes.io/enforce";

    private static final List<Kind<?>> KINDS = List.of(
            Kind.DEPLOYMENT,
            Kind.STATEFUL_SET,
            Kind.DAEMON_SET,
            Kind.SERVICE,
            Kind.CONFIG_MAP,
            Kind.SECRET,
            Kind.SERVICE_ACCOUNT,
            Kind.PVC,
            Kind.NETWORK_POLICY);

    static CompletableFuture<BaseNamespace> read(Cluster cluster, String name) {
        return KubeCalls.find(cluster, Kind.NAMESPACE, null, name).thenCompose(found -> {
            String subject = "the base namespace " + name + " in " + cluster.name();
            HasMetadata namespace = found.orElseThrow(() -> new RefusedException(
                    subject + " does not exist. Set 'base' to the namespace that runs the services"));
            if (!Workloads.label(namespace, EnvironmentLabels.ENVIRONMENT).isEmpty()) {
                throw new RefusedException(subject + " is a test environment. Set 'base' to a permanent namespace");
            }
            return Futures.all(KINDS.stream()
                            .map(kind -> cluster.list(kind.untyped(), name, selector(kind)))
                            .toList())
                    .thenApply(all -> of(
                            name,
                            Objects.requireNonNullElse(namespace.getMetadata().getLabels(), Map.of()),
                            all.stream().flatMap(each -> each.items().stream()).toList()));
        });
    }

    private static LabelSelector selector(Kind<?> kind) {
        return kind.equals(Kind.SECRET) ? Selector.of(Map.of(EnvironmentLabels.COPYABLE, "true")) : Selector.EVERYTHING;
    }

    static BaseNamespace of(String name, Map<String, String> labels, List<HasMetadata> all) {
        SortedMap<String, ObjectNode> objects = new TreeMap<>();
        Map<String, String> versions = new TreeMap<>();
        for (HasMetadata each : all) {
            ObjectNode content = ObjectContent.of(each);
            boolean isOfRelease =
                    each instanceof Service ? VersionServices.isGenerated(each) : Workloads.isCanary(each);
            if (!isOfRelease && !Contents.isToken(content)) {
                objects.put(ObjectContent.named(content), content);
                if (ObjectContent.isSecret(content)) {
                    versions.put(
                            ObjectContent.named(content), each.getMetadata().getResourceVersion());
                }
            }
        }
        return new BaseNamespace(name, labels, objects, versions);
    }

    /** The labels of the environment's namespace. Without a level in the base, a branch's pods get {@code baseline}. */
    Map<String, String> environmentLabels() {
        Map<String, String> copied = new TreeMap<>(labels);
        copied.keySet().removeIf(key -> !isPodSecurity(key));
        copied.putIfAbsent(ENFORCE, "baseline");
        copied.put(EnvironmentLabels.ENVIRONMENT, name);
        return copied;
    }

    static boolean isPodSecurity(String label) {
        return label.startsWith("pod-security.kubernetes.io/");
    }

    List<ObjectNode> all(Kind<?> kind) {
        return objects.values().stream().filter(each -> Contents.is(each, kind)).toList();
    }
}
