package io.jenkins.plugins.greyrelease.release.lockstep;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.rehearsal.invariants.WatchedApp;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.Rig;
import io.jenkins.plugins.greyrelease.release.Specs;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Simulated clusters that run a small shop from YAML: the app {@code cart}, a {@code worker}, and an unrelated
 * {@code neighbour} that shares a label with both.
 */
final class ManifestsRig {
    static final String A = "gd9-a";
    static final String B = "nh-a";

    private static final List<Kind<?>> KINDS = List.of(
            Kind.DEPLOYMENT, Kind.CONFIG_MAP, Kind.SECRET, Kind.SERVICE, Kind.HPA, Kind.PVC, Kind.PDB, Kind.HTTP_ROUTE);

    final Rig rig;

    /** The manifests, by object name such as {@code service/cart}. Tests edit them between releases. */
    final Map<String, String> files = new LinkedHashMap<>();

    /** The number of pods that have been created, by cluster and app, such as {@code gd9-a/cart}. */
    final Map<String, Integer> podsCreated = new TreeMap<>();

    /** The objects that releases have written, such as {@code gd9-a service/cart}. */
    final List<String> written = new ArrayList<>();

    ManifestsRig(long seed, String... clusters) {
        rig = new Rig(seed, clusters);
        put(deployment("cart", 4, "v1", "settings-1"));
        put(deployment("worker", 2, "v1", "settings-1"));
        put(configMap("settings-1", "level: info"));
        put(service("cart", "port: 80, targetPort: http"));
    }

    static String deployment(String name, int replicas, String version, String settings) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {replicas: %2$d,
                 selector: {matchLabels: {app: %1$s}},
                 template: {metadata: {labels: {app: %1$s, team: shop}}, spec: {containers: [
                  {name: server, image: '%1$s:%3$s', ports: [{name: http, containerPort: 8080}],
                   envFrom: [{configMapRef: {name: %4$s}}]}]}}}}
                """.formatted(name, replicas, version, settings);
    }

    static String configMap(String name, String data) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s}}".formatted(name, data);
    }

    static String secret(String name, String password) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {password: %s}}"
                .formatted(name, password);
    }

    static String service(String app, String port) {
        return "{apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{%2$s}]}}"
                .formatted(app, port);
    }

    static String autoscaler(String app, int min, int max) {
        return """
                {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: %1$s}, spec: {minReplicas: %2$d,
                 maxReplicas: %3$d, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %1$s}}}
                """.formatted(app, min, max);
    }

    static String route(String name, String path, String service) {
        return """
                {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: %s}, spec: {parentRefs: [{name: web}],
                 rules: [{matches: [{path: {type: PathPrefix, value: '%s'}}], backendRefs: [{name: %s, port: 80}]}]}}
                """.formatted(name, path, service);
    }

    static HasMetadata parse(String yaml) {
        HasMetadata object =
                Manifests.parse("object.yaml", "---\n" + yaml, Rig.NS).all().get(0);
        if (object.getMetadata().getNamespace() == null) {
            object.getMetadata().setNamespace(Rig.NS);
        }
        return object;
    }

    ManifestsRig put(String yaml) {
        files.put(Workloads.named(parse(yaml)), yaml);
        return this;
    }

    /** Creates the manifests' objects as {@code kubectl apply} would, and adds the neighbour. */
    ManifestsRig install() {
        return installIn(rig.servers.keySet());
    }

    /** Like {@link #install}, but the remaining clusters get only the neighbour. */
    ManifestsRig installIn(Set<String> clusters) {
        clusters.stream().sorted().forEach(cluster -> files.values().forEach(yaml -> create(cluster, yaml)));
        List<String> all = List.of(
                configMap("neighbour", "level: warn"),
                deployment("neighbour", 1, "v1", "neighbour"),
                service("neighbour", "port: 80, targetPort: http"));
        rig.servers.forEach((cluster, server) -> all.forEach(yaml -> create(cluster, yaml)));
        rig.settled();
        rig.servers.forEach((cluster, server) -> {
            server.list(Kind.DEPLOYMENT, Rig.NS, null)
                    .forEach(each -> rig.invariants.watch(
                            server, new WatchedApp(Rig.NS, each.getMetadata().getName(), "0", Duration.ZERO)));
            server.observe(change -> {
                if (change.before() == null && change.object() instanceof Pod pod) {
                    podsCreated.merge(cluster + "/" + Workloads.label(pod, "app"), 1, Integer::sum);
                }
                if (ReleaseLabels.MANAGER.equals(change.who())) {
                    written.add(cluster + " "
                            + change.kind().named(change.object().getMetadata().getName()));
                }
            });
        });
        return this;
    }

    void create(String cluster, String yaml) {
        HasMetadata object = parse(yaml);
        ObjectNode content = ObjectContent.of(object);
        Map<String, String> annotations = new TreeMap<>(object.getMetadata().getAnnotations());
        annotations.put(ObjectContent.LAST_APPLIED, content.toString());
        object.getMetadata().setAnnotations(annotations);
        rig.servers.get(cluster).create(Rig.OWNER, ObjectKinds.kindOf(content), object);
    }

    /** Sends a merge patch on behalf of a user. */
    void edit(String cluster, Kind<?> kind, String name, String patch) {
        rig.servers.get(cluster).patch(Rig.OWNER, kind, Rig.NS, name, Patch.merge(patch.replace('\'', '"')));
    }

    Specs specs(boolean acceptsSharedConfig) {
        return specs(acceptsSharedConfig, false);
    }

    Specs specs(boolean acceptsSharedConfig, boolean installs) {
        ManifestSet set = new ManifestSet(
                "deploy", files.values().stream().map(ManifestsRig::parse).toList());
        return rig.specs("cart", Rig.pods(1), new BatchSize.Percent(50), Rig.rest())
                .change(new ReleaseSpec.Change.Apply("cart", set, acceptsSharedConfig, installs));
    }

    ReleaseResult run(Specs specs) {
        rig.invariants.releaseStarted("cart");
        ReleaseResult result = rig.end(rig.start(specs.build()));
        rig.settled();
        return result;
    }

    ReleaseResult release() {
        return run(specs(false));
    }

    void failCheck(String cluster, int batch) {
        rig.judge = report -> CompletableFuture.completedFuture(
                report.batch() >= batch
                                && report.places().stream()
                                        .anyMatch(each -> each.cluster().equals(cluster))
                        ? new ReleaseHooks.Verdict.Rejected("errors")
                        : new ReleaseHooks.Verdict.Passed());
    }

    /** Returns the content and the annotations of the users' objects, by name. */
    Map<String, String> state(String cluster) {
        Map<String, String> state = new TreeMap<>();
        for (Kind<?> kind : KINDS) {
            for (HasMetadata each : rig.servers.get(cluster).list(kind, Rig.NS, null)) {
                if (!each.getMetadata().getName().startsWith("grey-release-")) {
                    state.put(
                            kind.named(each.getMetadata().getName()),
                            TemplateDiff.fields(ObjectContent.of(each)) + " "
                                    + Workloads.annotation(each, ObjectContent.LAST_APPLIED));
                }
            }
        }
        return state;
    }

    /** Returns the value at a JSON pointer in a live object. */
    String field(String cluster, Kind<?> kind, String name, String pointer) {
        return Json.valueToTree(rig.servers.get(cluster).get(kind, Rig.NS, name))
                .at(pointer)
                .asText();
    }

    List<String> journals(String cluster) {
        return rig
                .servers
                .get(cluster)
                .list(Kind.SECRET, Rig.NS, Selector.of(Map.of(ReleaseLabels.JOURNAL, "cart")))
                .stream()
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    /** Starts API errors and slow controllers in random clusters, and describes them in {@code steps}. */
    void injectFaults(SplittableRandom random, List<String> steps) {
        SplittableRandom delays = random.split();
        for (String cluster : rig.servers.keySet()) {
            if (random.nextInt(3) == 0) {
                steps.add("API errors in " + cluster);
                rig.ports
                        .get(cluster)
                        .start(Fault.always(Fault.WRITES, Fault.serverError()).withProbability(0.1));
                rig.ports
                        .get(cluster)
                        .start(Fault.always(Fault.WRITES, Fault.conflict()).withProbability(0.1));
                rig.ports
                        .get(cluster)
                        .start(Fault.always(
                                        call -> call.reads() && call.kind().equals(Kind.SECRET), Fault.serverError())
                                .withProbability(0.1));
            }
            if (random.nextInt(3) == 0) {
                steps.add("slow controllers in " + cluster);
                rig.servers.get(cluster).caches().lag(Kind.DEPLOYMENT, () -> Duration.ofMillis(delays.nextInt(3000)));
            }
        }
    }
}
