package io.jenkins.plugins.greyrelease.release.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.ChartObjects;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChartChangesTest {
    private static List<HasMetadata> widgets(int version, String... names) {
        return Stream.of(names)
                .map(name ->
                        "---\n{apiVersion: a.example/v1, kind: Widget, metadata: {name: %s, labels: {helm.sh/chart: shop-%d}}}"
                                .formatted(name, version))
                .flatMap(text -> ChartObjects.parse(text, "shop").stream())
                .toList();
    }

    @Test
    void diffStartsWithWholeObjectsAndMergesVersionLabels() {
        assertThat(new ChartChanges("shop", widgets(1, "a", "b", "old"), widgets(2, "a", "b", "new")).diff(List.of()))
                .containsExactly(
                        "widget/new: created",
                        "widget/old: deleted before the first batch",
                        "2 objects: - metadata.labels.helm.sh/chart: shop-1",
                        "3 objects: + metadata.labels.helm.sh/chart: shop-2");
    }
}
