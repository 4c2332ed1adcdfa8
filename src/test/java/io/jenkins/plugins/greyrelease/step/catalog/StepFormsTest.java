package io.jenkins.plugins.greyrelease.step.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepFormsTest {

    @Test
    void everyStepHasTitleAndUniqueParameterLabels() {
        for (StepSpec spec : StepCatalog.all()) {
            assertThat(spec.title()).as(spec.name()).isNotBlank();
            List<String> labels = spec.parameters().stream()
                    .map(parameter -> parameter.label())
                    .toList();
            assertThat(labels).as(spec.name()).doesNotContainNull().doesNotHaveDuplicates();
        }
    }

    @Test
    void formShowsCommonParametersFirst() {
        List<String> first = StepCatalog.CANARY_BATCH.parameters().stream()
                .filter(parameter -> StepCatalog.CANARY_BATCH.isFirst(parameter))
                .map(Parameter::name)
                .toList();

        assertThat(first).containsExactly("app", "image", "namespace", "clusters", "batches", "onFailure");
    }
}
