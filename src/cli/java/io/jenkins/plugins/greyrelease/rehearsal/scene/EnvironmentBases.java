package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.step.environment.EnvironmentLabels;
import io.jenkins.plugins.greyrelease.step.environment.TestEnvironmentArgs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Prepares the base namespace of a rehearsed {@code testEnvironment} step. */
final class EnvironmentBases {

    private EnvironmentBases() {}

    /** Without manifests, generates an app for each name in the step's arguments. */
    static void prepare(
            ApiServer server, TestEnvironmentArgs step, Optional<Manifests> manifests, List<String> remarks) {
        List<HasMetadata> declared = manifests.map(Manifests::all).orElse(List.of());
        if (server.find(Kind.NAMESPACE, null, step.base()).isEmpty()) {
            GenericKubernetesResource namespace = new GenericKubernetesResourceBuilder()
                    .withApiVersion(Kind.NAMESPACE.apiVersion())
                    .withKind(Kind.NAMESPACE.kind())
                    .withNewMetadata()
                    .withName(step.base())
                    .withLabels(find(declared, Kind.NAMESPACE, step.base())
                            .map(each -> each.getMetadata().getLabels())
                            .orElse(Map.of()))
                    .endMetadata()
                    .build();
            server.create(SimulatedCluster.OWNER, Kind.NAMESPACE, namespace);
        }
        for (Secret secret : server.list(Kind.SECRET, step.base(), null)) {
            String name = secret.getMetadata().getName();
            if (find(declared, Kind.SECRET, name).isEmpty()
                    && Workloads.label(secret, EnvironmentLabels.COPYABLE).isEmpty()) {
                server.update(
                        SimulatedCluster.OWNER,
                        Kind.SECRET,
                        secret.edit()
                                .editMetadata()
                                .addToLabels(EnvironmentLabels.COPYABLE, "true")
                                .endMetadata()
                                .build());
                remarks.add(Kind.SECRET.named(name) + " in " + step.base() + " is assumed to be copyable");
            }
        }
        if (manifests.isEmpty()) {
            generateApps(server, step, remarks);
        }
    }

    private static Optional<HasMetadata> find(List<HasMetadata> objects, Kind<?> kind, String name) {
        return objects.stream()
                .filter(each -> Workloads.named(each).equals(kind.named(name)))
                .findFirst();
    }

    private static void generateApps(ApiServer server, TestEnvironmentArgs step, List<String> remarks) {
        Map<String, String> images = new TreeMap<>(step.changes().images());
        Stream.concat(step.dependencies().copy().stream(), step.dependencies().share().stream())
                .filter(NamePatterns.NAME.asMatchPredicate())
                .forEach(name -> images.putIfAbsent(name, name));
        images.forEach((key, image) -> {
            String[] path = key.split("/");
            GeneratedApp app =
                    new GeneratedApp(step.base(), path[0], path[path.length - 1], GeneratedApp.imageBefore(image));
            if (!app.isIn(server)) {
                app.createIn(server);
                remarks.add("no manifests were specified. Simulating " + step.base() + "/" + path[0]
                        + ", which calls no other service");
            }
        });
    }
}
