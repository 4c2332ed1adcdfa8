package io.jenkins.plugins.greyrelease.release.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Journals stay in the clusters, so their format and the hash of a set of manifests must never change. */
class StoredJournalTest {
    private static Journal openCompletely(String file) throws IOException {
        byte[] json = Files.readAllBytes(Path.of("src/test/resources/stored", file));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(json);
        }

        Journal journal = Journal.read(secret(Base64.getEncoder().encodeToString(bytes.toByteArray())))
                .orElseThrow();

        assertThat(Json.readTree(Json.bytes(journal))).isEqualTo(Json.readTree(json));
        return journal;
    }

    @Test
    void aStoredJournalOfAChartOpensCompletely() throws IOException {
        HelmPlan plan = openCompletely("journal-v1-helm.json").helmPlan().orElseThrow();
        assertThat(plan.rollbackCommand(true, "shop")).isEqualTo("helm rollback cart 1 --namespace shop");
        assertThat(plan.dropped()).containsExactly(new KeptObject("ConfigMap", "settings-1"));
    }

    @Test
    void aStoredJournalOpensCompletely() throws IOException {
        Journal journal = openCompletely("journal-v1.json");
        assertThat(JournalDiff.of(journal))
                .contains(
                        "deployment/worker: + spec.containers.server.image: worker:v2",
                        "configmap/flags: key beta + 1: on");
        assertThat(journal.workload().previous()).contains(new AppliedBy("cart", "abcde", "0123456789abcdef"));
    }

    @Test
    void aCorruptedJournalIsTreatedAsMissing() {
        assertThat(Journal.read(secret("bm90IGd6aXA="))).isEmpty();
    }

    @Test
    void theHashIgnoresOrderAndTheValuesOfSecrets() {
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {%s}}";
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: b}, stringData: {key: %s}}";

        assertThat(hash(map.formatted("one: a, two: b"), secret.formatted("old")))
                .isEqualTo("7d892e5dcea268aa")
                .isEqualTo(hash(secret.formatted("new"), map.formatted("two: b, one: a")))
                .isNotEqualTo(hash(map.formatted("one: a, two: c"), secret.formatted("old")));
    }

    private static String hash(String... objects) {
        return new ManifestSet(
                        "deploy",
                        Manifests.parse("deploy.yaml", "---\n" + String.join("\n---\n", objects), "shop")
                                .all())
                .hash();
    }

    private static Secret secret(String data) {
        return new SecretBuilder().addToData("journal-v1.json.gz", data).build();
    }
}
