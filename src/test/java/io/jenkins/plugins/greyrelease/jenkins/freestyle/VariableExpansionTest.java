package io.jenkins.plugins.greyrelease.jenkins.freestyle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariableExpansionTest {

    @Test
    void expandsTheValuesOfMaps() {
        assertThat(VariableExpansion.of(
                        Map.of("fields", Map.of("labels", List.of("v${V}"))), text -> text.replace("${V}", "2")))
                .isEqualTo(Map.of("fields", Map.of("labels", List.of("v2"))));
    }

    @Test
    void expandsStringsAndListsAndLeavesOtherTypesUnchanged() {
        Map<String, Object> given =
                Map.of("image", "cart:${V}", "batches", List.of(1, "${FIRST}%", "rest"), "maxParallel", 2);
        assertThat(VariableExpansion.of(
                        given, text -> text.replace("${V}", "2.0").replace("${FIRST}", "25")))
                .isEqualTo(Map.of("image", "cart:2.0", "batches", List.of(1, "25%", "rest"), "maxParallel", 2));
    }

    @Test
    void leavesTheVariablesOfCommandsToTheShell() {
        Map<String, Object> given =
                Map.of("deploy", "./deploy.sh $V", "gitops", Map.of("apply", "echo $V", "timeout", "$V"));

        assertThat(VariableExpansion.of(given, text -> text.replace("$V", "2m")))
                .isEqualTo(Map.of("deploy", "./deploy.sh $V", "gitops", Map.of("apply", "echo $V", "timeout", "2m")));
        assertThat(VariableExpansion.of(Map.of("gitops", "$V"), text -> "handled"))
                .containsEntry("gitops", "handled");
    }

    @Test
    void variableCannotAddKeys() {
        Map.of("helm", "chart=cart; set.tag=$V", "gitops", "$V").forEach((name, value) -> assertThatThrownBy(
                        () -> VariableExpansion.of(Map.of(name, value), text -> text.replace("$V", "2; timeout=1s")))
                .hasMessageContaining("would add a key"));
    }

    @Test
    void variableCannotAddKeysToTheTextSyntax() {
        Map<String, Object> texts = Map.of(
                "helm", "chart=cart; $V", "stages", List.of(List.of(Map.of("app", "cart", "helm", "chart=cart; $V"))));
        texts.forEach((name, value) -> assertThatThrownBy(
                        () -> VariableExpansion.of(Map.of(name, value), text -> text.replace("$V", "mirror=5")))
                .hasMessageContaining("would add a key"));
    }

    @Test
    void variableCanSupplyKeysInTheTextSyntaxOfTraffic() {
        assertThat(VariableExpansion.of(Map.of("traffic", "weights=100; $V"), text -> text.replace("$V", "mirror=5")))
                .containsEntry("traffic", "weights=100; mirror=5");
        assertThat(VariableExpansion.of(Map.of("traffic", "$V"), text -> text.replace("$V", "weights=100; mirror=5")))
                .containsEntry("traffic", "weights=100; mirror=5");
    }

    @Test
    void variableCanStandForSeveralPercentages() {
        Object traffic = Map.of("weights", List.of("$V", 100), "users", Map.of("share", List.of("$V")));
        assertThat(VariableExpansion.of(Map.of("traffic", traffic), text -> text.replace("$V", "5 %, 20")))
                .containsEntry(
                        "traffic",
                        Map.of("weights", List.of("5 %", "20", 100), "users", Map.of("share", List.of("5 %", "20"))));
    }

    @Test
    void variableInStagesDoesNotBecomeYaml() {
        String value = "2\n    helm: chart";
        assertThat(VariableExpansion.of(
                        Map.of("stages", "- - app: cart\n    image: cart:$V"), text -> text.replace("$V", value)))
                .containsEntry("stages", List.of(List.of(Map.of("app", "cart", "image", "cart:" + value))));
        assertThat(VariableExpansion.of(Map.of("stages", "$V"), text -> "[[{app: cart}]]"))
                .containsEntry("stages", "$V");
    }
}
