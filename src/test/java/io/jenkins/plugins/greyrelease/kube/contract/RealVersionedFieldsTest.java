package io.jenkins.plugins.greyrelease.kube.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.validation.VersionedField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that a simulated cluster stores, drops and rejects the same fields as a real cluster of the same version. */
@OnRealClusters
class RealVersionedFieldsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DEPLOYMENT = """
            {"selector": {"matchLabels": {"app": "cart"}}, "replicas": 0,
             "template": {"metadata": {"labels": {"app": "cart"}}, "spec": {
               "containers": [{"name": "server", "image": "cart:1"}],
               "topologySpreadConstraints": [
                 {"topologyKey": "rack", "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {}}]}}}
            """;
    private static final String HPA = """
            {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "cart"}, "maxReplicas": 3}
            """;

    private final RealClusters real = new RealClusters();

    /** The object that a sample is merged into. */
    private record Base(Kind<?> kind, String spec, String pointer) {
        static Base named(String name) {
            return switch (name) {
                case "pod" -> new Base(Kind.DEPLOYMENT, DEPLOYMENT, "/template/spec");
                case "container" -> new Base(Kind.DEPLOYMENT, DEPLOYMENT, "/template/spec/containers/0");
                case "spread" -> new Base(Kind.DEPLOYMENT, DEPLOYMENT, "/template/spec/topologySpreadConstraints/0");
                case "statefulset" -> new Base(Kind.STATEFUL_SET, DEPLOYMENT, "");
                case "hpa" -> new Base(Kind.HPA, HPA, "");
                case "pdb" -> new Base(Kind.PDB, "{\"maxUnavailable\": 1}", "");
                case "service" -> new Base(Kind.SERVICE, "{\"ports\": [{\"port\": 80}]}", "");
                default -> throw new AssertionError("unknown object " + name);
            };
        }

        HasMetadata with(String sample, String namespace, String name) throws IOException {
            ObjectNode object =
                    JSON.createObjectNode().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
            object.putObject("metadata").put("namespace", namespace).put("name", name);
            JsonNode merged = JSON.readTree(spec);
            ((ObjectNode) merged.at(pointer)).setAll((ObjectNode) JSON.readTree(sample));
            return JSON.treeToValue(object.set("spec", merged), kind.type());
        }
    }

    @AfterEach
    void close() {
        real.close();
    }

    @Test
    void simulatorTreatsEachFieldLikeTheRealServer() throws IOException {
        Cluster cluster = real.cluster(real.names().get(0));
        String namespace = real.namespace("versions", List.of(cluster.name()));
        KubernetesVersion version = RealClusters.answer(cluster.version());
        ApiServer simulated = new ApiServer("simulated", new VirtualTime(), new SplittableRandom(1));
        simulated.kubernetes(version);
        SoftAssertions softly = new SoftAssertions();
        List<String> sampled = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/versions/fields.txt"))) {
            if (line.startsWith("#")) {
                continue;
            }
            String[] words = line.split(" ", 3);
            sampled.add(words[0]);
            Base base = Base.named(words[1]);
            Kind<HasMetadata> kind = base.kind().untyped();
            HasMetadata object = base.with(words[2], namespace, "sample-" + sampled.size());
            for (WriteOptions options : List.of(WriteOptions.DRY_RUN, WriteOptions.FOR_REAL)) {
                softly.assertThat(outcome(words[0], () -> simulated.create("test", kind, object, options)))
                        .as("%s on Kubernetes %s, %s", words[0], version, options.dryRun() ? "strict" : "not strict")
                        .isEqualTo(outcome(words[0], () -> RealClusters.answer(cluster.create(kind, object, options))));
            }
        }
        softly.assertAll();
        assertThat(sampled)
                .containsExactlyElementsOf(
                        VersionedField.ALL.stream().map(VersionedField::name).toList());
    }

    private static String outcome(String field, Supplier<HasMetadata> write) {
        try {
            JsonNode spec = JSON.valueToTree(write.get()).path("spec");
            String name = field.substring(field.indexOf('.') + 1);
            // Several of the names also occur elsewhere in a pod template.
            JsonNode scope =
                    switch (field) {
                        case "Container.restartPolicy" -> spec.at("/template/spec/initContainers/0");
                        case "Volume.image" -> spec.at("/template/spec/volumes/0");
                        case "PodSpec.resources" -> ((ObjectNode) spec.at("/template/spec")).retain(name);
                        default -> spec;
                    };
            return scope.findValue(name) == null ? "dropped" : "stored";
        } catch (KubeException e) {
            assertThat(e.reason()).as(e.getMessage()).isEqualTo(KubeException.Reason.INVALID);
            return e.answer().contains("strict decoding error") ? "rejected as unknown" : "rejected as invalid";
        }
    }
}
