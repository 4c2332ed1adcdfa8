package io.jenkins.plugins.greyrelease.jenkins.form;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.jenkins.config.FormField;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepSpec.Type;
import io.jenkins.plugins.greyrelease.step.catalog.StepArguments;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormValuesTest {

    private static Object typed(String step, String field, String text) {
        return FormValues.argument(StepCatalog.named(step).orElseThrow(), field, text);
    }

    @Test
    void formTextIsConvertedToJenkinsfileValues() {
        assertThat(typed("canaryBatch", "batches", "1, 50%,rest")).isEqualTo(List.of(1, "50%", "rest"));
        assertThat(typed("canaryBatch", "clusters", "gd9-a, idc:gd10")).isEqualTo(List.of("gd9-a", "idc:gd10"));
        assertThat(typed("canaryBatch", "maxSurge", "2")).isEqualTo(2);
        assertThat(typed("canaryBatch", "maxSurge", "25%")).isEqualTo("25%");
        assertThat(typed("canaryBatch", "strict", "true")).isEqualTo(true);
        assertThat(typed("canaryBatch", "app", "42")).isEqualTo("42");
    }

    @Test
    void podExecPassesACommandLineToTheShell() {
        assertThat(typed("podExec", "command", "ps -o pid,rss")).isEqualTo("ps -o pid,rss");
        assertThat(typed("podExec", "command", "[ -f /ready ]")).isEqualTo("[ -f /ready ]");
        assertThat(typed("podExec", "command", "['ps', '-o', 'pid,rss']")).isEqualTo(List.of("ps", "-o", "pid,rss"));
        assertThat(typed("podExec", "command", "ls, -l")).isEqualTo(List.of("ls", "-l"));
    }

    @Test
    void theCommandOfAnImageIsSplitIntoWords() {
        assertThat(typed("buildImage", "command", "java  -Dp=a,b -Dname='a b' \"\" -jar app.jar"))
                .isEqualTo(List.of("java", "-Dp=a,b", "-Dname=a b", "", "-jar", "app.jar"));
        assertThat(typed("buildImage", "command", "sh, -c, echo hi")).isEqualTo(List.of("sh", "-c", "echo hi"));
    }

    @Test
    void aNodeSelectorWithSeveralLabelsStaysOneSelector() {
        assertThat(typed("nodeMaintenance", "nodes", "pool=blue,zone=a")).isEqualTo(List.of("pool=blue,zone=a"));
        assertThat(typed("nodeMaintenance", "nodes", "n1, pool=blue, zone=a, pool=red, n2, zone=b"))
                .isEqualTo(List.of("n1", "pool=blue,zone=a", "pool=red", "n2", "zone=b"));
    }

    @Test
    void listsAndMapsCanBeTypedAsInAJenkinsfile() {
        assertThat(typed("canaryBatch", "traffic", "[weights: [0.5, 100], match: [header: 'X-Canary: yes'],]"))
                .isEqualTo(Map.of("weights", List.of(0.5, 100), "match", Map.of("header", "X-Canary: yes")));
        assertThat(typed("jiraChange", "fields", "['Risk level': \"it's low\", n: 5000000000, on: true]"))
                .isEqualTo(Map.of("Risk level", "it's low", "n", 5_000_000_000L, "on", true));
        assertThat(typed("manualApproval", "approvers", "['cn=ops,dc=example']"))
                .isEqualTo(List.of("cn=ops,dc=example"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "[x]", "['a", "['a\\", "[1] 2", "[a: 1, 2]", "[a: b()]", "[,]", "[nullable]", "{}"})
    void textThatIsNotALiteralStaysText(String text) {
        assertThat(typed("jiraChange", "transition", text)).isEqualTo(text);
    }

    @Test
    void aTypedNamespaceOverridesTheDefaultOfTheJob() {
        assertThat(typed("canaryBatch", "namespace", "default")).isEqualTo("default");
    }

    @Test
    void theDefaultThatAFieldShowsCanBeTyped() {
        for (StepSpec spec : StepCatalog.all()) {
            for (Parameter<?> parameter : spec.parameters()) {
                new StepForm(spec)
                        .arguments(Map.of(parameter.name(), parameter.defaultDescription())::get)
                        .forEach((name, value) -> assertThat(StepArguments.problems(spec, name, value))
                                .isEmpty());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "buildImage,configInto,/etc/cart",
        "metricGate,slowerThan,500ms",
        "metricGate,serviceLabel,backend",
        "metricGate,bad,total{SERVICES}"
    })
    void dependentFieldIsValidOnItsOwn(String step, String name, String value) {
        assertThat(FormValues.problems(StepCatalog.named(step).orElseThrow(), name, value))
                .isEmpty();
    }

    @Test
    void anUntouchedFormGivesNoArguments() {
        for (StepSpec spec : StepCatalog.all()) {
            Map<String, Object> fields = new HashMap<>();
            spec.names().stream()
                    .map(name -> FormField.of(spec, name))
                    .forEach(field -> fields.put(field.getName(), field.isBox("") ? false : ""));
            assertThat(new StepForm(spec).arguments(fields::get))
                    .as(spec.name())
                    .isEmpty();
        }
    }

    @Test
    void valueIsFormattedAsValidInput() {
        assertThat(FormValues.format(StepCatalog.CANARY_BATCH, "batches", List.of(1, "50%", "rest")))
                .isEqualTo("1, 50%, rest");
        assertThat(FormValues.format(StepCatalog.CANARY_BATCH, "batches", null)).isEmpty();
    }

    @Test
    void savingAFormUnchangedKeepsItsListsAndMaps() {
        List<Object> lists = List.of(
                List.of("a"), List.of("a", "b"), List.of("a b"), List.of("a,b", "it's \\"), List.of("a=1", "b=2"));
        List<Object> maps = List.of(Map.of(), Map.of("a b", Map.of("c", List.of(1, 0.0001, "x\ny", false))));
        for (StepSpec spec : StepCatalog.all()) {
            for (Parameter<?> parameter : spec.parameters()) {
                List<Object> values =
                        Map.of(Type.TEXTS, lists, Type.ANY, maps).getOrDefault(parameter.type(), List.of());
                for (Object value : values) {
                    String shown = FormValues.format(spec, parameter.name(), value);
                    assertThat(typed(spec.name(), parameter.name(), shown))
                            .as("%s %s: %s", spec.name(), parameter.name(), shown)
                            .isEqualTo(value);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"batches,1;x,x", "image,Not An Image,image", "maxParallel,1.7,an integer", "soak,soon,duration"})
    void invalidFieldIsReported(String name, String value, String expectedMessage) {
        assertThat(FormValues.problems(StepCatalog.CANARY_BATCH, name, value.replace(';', ',')))
                .hasSize(1)
                .first()
                .asString()
                .startsWith(name + ": ")
                .contains(expectedMessage);
    }

    @ParameterizedTest
    @CsvSource({
        "batches,1",
        "image,registry.example/cart:2",
        "maxFailedClusters,2",
        "container,server",
        "app,''",
        "image,r/cart:${V}"
    })
    void validFieldHasNoProblems(String name, String value) {
        assertThat(FormValues.problems(StepCatalog.CANARY_BATCH, name, value)).isEmpty();
    }

    @Test
    void manifestsStayAStringOrAList() {
        for (Object value : List.of("deploy", "a, b", List.of("a"), List.of("a,b", "{cluster}"))) {
            assertThat(typed(
                            "canaryBatch",
                            "manifests",
                            FormValues.format(StepCatalog.CANARY_BATCH, "manifests", value)))
                    .isEqualTo(value);
        }
        assertThat(FormValues.problems(StepCatalog.CANARY_BATCH, "manifests", "[]"))
                .singleElement()
                .asString()
                .contains("is empty");
    }

    @Test
    void explicitRollbackDiffersFromTheDefaultReaction() {
        Map<String, Object> form = Map.of("app", "statefulset/db", "onFailure", "rollback", "onAbort", "");

        assertThat(new StepForm(StepCatalog.CANARY_BATCH).arguments(form::get))
                .isEqualTo(Map.of("app", "statefulset/db", "onFailure", "rollback"));
        assertThat(FormValues.format(StepCatalog.CANARY_BATCH, "onFailure", "rollback"))
                .isEqualTo("rollback");
    }
}
