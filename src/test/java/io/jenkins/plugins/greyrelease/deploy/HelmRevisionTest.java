package io.jenkins.plugins.greyrelease.deploy;

import static io.jenkins.plugins.greyrelease.deploy.Revisions.json;
import static io.jenkins.plugins.greyrelease.deploy.Revisions.stored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelmRevisionTest {
    @Test
    void historyIsOrderedByNumberAndSkipsCorruptedSecrets() {
        HelmHistory history = HelmHistory.of(List.of(
                stored(10, "pending-upgrade", "", ""),
                stored(9, "deployed", "Rollback to 7", ""),
                stored(11, "deployed", "", "")
                        .edit()
                        .addToData("release", "AAAA")
                        .build()));

        assertThat(history.latest().orElseThrow()).hasToString("revision 10 (pending-upgrade)");
        assertThat(history.deployed().orElseThrow().isRollbackTo(7)).isTrue();
    }

    private static String fingerprint(String password, String tag, String level, String modified) {
        ObjectNode json = json(
                "---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {url: 'db?" + password + "'}}");
        json.putObject("config").put("password", password).put("tag", tag).put("level", level);
        json.withArray("/chart/templates").addObject().put("name", "all.yaml").put("modtime", modified);
        return new HelmRevision(json).fingerprint(List.of("tag"));
    }

    @Test
    void fingerprintIgnoresSecretsTheImageAndFileTimes() {
        assertThat(fingerprint("old-horse", "1", "info", "today"))
                .isEqualTo(fingerprint("new-horse", "2", "info", "tomorrow"))
                .isNotEqualTo(fingerprint("old-horse", "1", "debug", "today"));
    }

    @Test
    void manifestIsParsedLeniently() {
        List<HasMetadata> objects = ChartObjects.parse("""
                # only a comment
                ---
                {apiVersion: v1, kind: Service, metadata: {name: first, name: cart, labels: null}, unknown: 1}
                ---
                {apiVersion: v1, kind: List, items: [{apiVersion: a.example/v1, kind: Widget, metadata: {name: w, namespace: b}}]}
                """, "shop");

        assertThat(objects)
                .extracting(each -> each.getMetadata().getNamespace() + " " + Workloads.named(each))
                .containsExactly("shop service/cart", "b widget/w");
    }

    @ParameterizedTest
    @ValueSource(strings = {"data: horse}", "data: [horse"})
    void invalidManifestIsNotQuoted(String end) {
        assertThatThrownBy(() ->
                        ChartObjects.parse("---\n{apiVersion: v1, kind: Secret, metadata: {name: db}, " + end, "shop"))
                .isInstanceOf(DeployException.class)
                .hasMessageNotContaining("horse");
    }

    @Test
    void jobsAreListedBeforeTheirPermissions() {
        ObjectNode json = json("");
        Stream.of("Role", "Job").forEach(kind -> json.withArray("/hooks")
                .addObject()
                .put("kind", kind)
                .put("name", "migrate")
                .putArray("events")
                .add("pre-upgrade"));

        assertThat(new HelmRevision(json).hooks("pre-upgrade")).containsExactly("job/migrate", "role/migrate");
    }
}
