package io.jenkins.plugins.greyrelease.jenkins.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.reader.Language;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.disruption.NodeMaintenanceArgs;
import io.jenkins.plugins.greyrelease.step.disruption.PdbGuardArgs;
import io.jenkins.plugins.greyrelease.step.failover.ClusterFailoverArgs;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class FormFieldTest {
    private static final Pattern QUOTED = Pattern.compile("'(\\w+)'");

    /**
     * Forms show labels instead of parameter names. If the help referred to a field by its parameter name, such as
     * 'into', a user could not find that field.
     */
    @Test
    void helpRefersToFieldsByLabel() {
        assertThat(new StepTexts(StepCatalog.BUILD_IMAGE, Language.ENGLISH)
                        .help(StepCatalog.BUILD_IMAGE.parameters().stream()
                                .filter(parameter -> parameter.name().equals("configInto"))
                                .findFirst()
                                .orElseThrow()))
                .isEqualTo("Directory in the image that the files from “Configuration directory” are copied to."
                        + " Default: the same directory as the artifact.");
        for (StepSpec spec : StepCatalog.all()) {
            spec.parameters().forEach(parameter -> assertThat(
                            QUOTED.matcher(new StepTexts(spec, Language.ENGLISH).help(parameter))
                                    .results()
                                    .map((MatchResult found) -> found.group(1)))
                    .doesNotContainAnyElementsOf(spec.names()));
        }
    }

    @Test
    void booleanWithoutFalseDefaultIsDropDownWithUnsetOption() {
        FormField reboots = FormField.of(NodeMaintenanceArgs.SPEC, "reboots");
        assertThat(reboots.isBox("")).isFalse();
        assertThat(reboots.choices("", Language.ENGLISH)).hasSize(3).endsWith("true", "false");
        assertThat(FormField.of(NodeMaintenanceArgs.SPEC, "dryRun").isBox("")).isTrue();
    }

    @Test
    void aStoredValueThatIsNotOfferedGetsATextBox() {
        FormField dryRun = FormField.of(NodeMaintenanceArgs.SPEC, "dryRun");
        FormField onFailure = FormField.of(StepCatalog.CANARY_BATCH, "onFailure");
        assertThat(dryRun.isBox("${DRY}")).isFalse();
        assertThat(dryRun.choices("${DRY}", Language.ENGLISH)).isEmpty();
        assertThat(onFailure.choices("Pause", Language.ENGLISH)).isEmpty();
        assertThat(onFailure.choices("pause", Language.ENGLISH))
                .containsExactly(
                        "default (pause for a StatefulSet, otherwise rollback)", "rollback", "pause", "continue");
    }

    @Test
    void clusterPickerIsOfferedOnlyForClusterFields() {
        assertThat(FormField.of(ClusterFailoverArgs.SPEC, "to").getPicker()).isEqualTo("clusters");
        assertThat(FormField.of(ClusterFailoverArgs.SPEC, "from").isPicked()).isTrue();
        assertThat(FormField.of(StepCatalog.HARBOR_SYNC, "to").isPicked()).isFalse();
    }

    @Test
    void placeholderShowsFirstOfSeveralDefaults() {
        assertThat(FormField.of(PdbGuardArgs.SPEC, "clusters").placeholder(Language.ENGLISH))
                .isEqualTo("all clusters that run the app …");
    }
}
