package io.jenkins.plugins.greyrelease.jenkins.form;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HelmSnippetTest {
    private static CanaryBatchArgs parsed(Object helm) {
        return CanaryBatchArgs.from(Map.of("app", "cart", "batches", "rest", "helm", helm));
    }

    @Test
    void pathsBecomeNestedMapsWithTheSameMeaning() {
        Object given = Literals.read("[chart: 'c', set: ['image.tag': '2', image: [name: 'x'], 'a[0].b': 1]]")
                .orElseThrow();

        assertThat(Literals.write(HelmSnippet.of(given)))
                .isEqualTo("[chart: 'c', set: [image: [tag: '2', name: 'x'], 'a[0].b': 1]]");
        assertThat(parsed(HelmSnippet.of(given))).isEqualTo(parsed(given));
    }

    @Test
    void pathsOfMembersBecomeNestedMaps() {
        Object stages = Literals.read("[[[app: 'a', helm: [set: ['image.tag': '2']]], [app: 'b']]]")
                .orElseThrow();

        assertThat(Literals.write(HelmSnippet.ofStages(stages)))
                .isEqualTo("[[[app: 'a', helm: [set: [image: [tag: '2']]]], [app: 'b']]]");
    }
}
