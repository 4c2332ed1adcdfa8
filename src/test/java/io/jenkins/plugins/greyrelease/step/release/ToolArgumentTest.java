package io.jenkins.plugins.greyrelease.step.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolArgumentTest {

    private static CanaryBatchArgs read(Map<String, Object> more) {
        Map<String, Object> given = new HashMap<>(Map.of("app", "cart", "batches", "1,rest", "image", "cart:2"));
        given.putAll(more);
        return CanaryBatchArgs.from(given);
    }

    private static DeployTool tool(String parameter, Object value) {
        return read(Map.of(parameter, value)).tool().orElseThrow().tool();
    }

    @Test
    void textAndMapDescribeTheSameChart() {
        assertThat(tool(
                        "helm",
                        "chart=charts/cart; values=a.yaml, b.yaml; set.image.tag=2.0; set.args[0]=x; timeout=10m;"))
                .isEqualTo(tool(
                        "helm",
                        Map.of(
                                "chart",
                                "charts/cart",
                                "values",
                                List.of("a.yaml", "b.yaml"),
                                "timeout",
                                "10m",
                                "set",
                                Map.of("image", Map.of("tag", "2.0"), "args", List.of("x")))));
        assertThat(tool("helm", "charts/cart"))
                .isEqualTo(tool("helm", Map.of("chart", "charts/cart", "release", "cart")));
    }

    @Test
    void commandCanContainSemicolons() {
        assertThat(tool("deploy", "apply=cd k8s; TAG=2 ./deploy.sh; undo=./undo.sh; workloads=deployment/worker,cart"))
                .isEqualTo(new DeployScripts(
                        DeployTool.Type.DEPLOY,
                        "cd k8s; TAG=2 ./deploy.sh",
                        "./undo.sh",
                        List.of("worker"),
                        Duration.ofMinutes(5)));
    }

    @Test
    void gitopsAcceptsAWordOrCommands() {
        assertThat(read(Map.of("gitops", "handled")))
                .matches(args -> args.gitopsHandled() && args.tool().isEmpty());
        assertThat(read(Map.of("gitops", "apply=a; undo=b")).limits().capacity())
                .isEqualTo(ReleaseSpec.Capacity.SURGE);
        assertThat(read(Map.of("gitops", "apply=a; undo=b; ignoreRules=true", "capacity", "replace"))
                        .limits()
                        .capacity())
                .isEqualTo(ReleaseSpec.Capacity.REPLACE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            helm   | chart=c; force=true; set.a=hunter2 | soak      | 0           | unknown key "force"
            helm   | chart=--force                      | soak      | 0           | "chart" must be
            helm   | chart=c; timeout=0                 | soak      | 0           | at least 1 second
            helm   | chart=c; set=a=hunter2             | soak      | 0           | must be a map
            helm   | chart=c                            | deploy    | run hunter2 | cannot be combined
            deploy | undo=hunter2                       | soak      | 0           | needs the key "apply"
            deploy | apply=a; workloads=statefulset/db  | soak      | 0           | names of Deployments
            deploy | apply=a                            | install   | true        | is only valid with
            gitops | apply=a                            | soak      | 0           | needs the key "undo"
            gitops | apply=a; undo=b                    | capacity  | replace     | ignore rules
            gitops | apply=a; undo=b                    | traffic   | true        | ignore rules
            gitops | apply=a; undo=b                    | onFailure | continue    | could also reach the failed cluster
            """)
    void invalidArgumentIsRejectedWithoutQuotingItsValues(
            String name, String value, String other, String otherValue, String problem) {
        assertThatThrownBy(() -> read(Map.of(name, value, other, otherValue)))
                .hasMessageContaining(problem)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void pipelineAcceptsGitopsCommandsOnlyAsAMap() {
        Map<String, Object> text = Map.of("gitops", "apply=a; undo=b");
        assertThatThrownBy(() -> ToolArgument.checkPipeline(CanaryBatchArgs.SPEC, text))
                .hasMessageContaining("or a map");
        assertThat(ToolArgument.forPipeline(text)).containsEntry("gitops", Map.of("apply", "a", "undo", "b"));
        assertThatThrownBy(() -> read(Map.of("gitops", "./commit.sh hunter2"))).hasMessageNotContaining("hunter2");
    }

    @Test
    void formTextBecomesAMapWithTheSameMeaning() {
        Map<String, Object> form = Map.of(
                "helm", "chart=c; set.image.tag=2; values=a.yaml, b.yaml; set.args[0]=x; setString.id=007",
                "deploy", "./deploy.sh; ./wait.sh");

        Map<String, Object> pipeline = ToolArgument.forPipeline(form);

        assertThat(pipeline)
                .containsEntry("deploy", Map.of("apply", "./deploy.sh; ./wait.sh"))
                .containsEntry(
                        "helm",
                        Map.of(
                                "chart",
                                "c",
                                "values",
                                List.of("a.yaml", "b.yaml"),
                                "set",
                                Map.of("image.tag", "2", "args[0]", "x"),
                                "setString",
                                Map.of("id", "007")));
        form.forEach((name, text) -> assertThat(tool(name, pipeline.get(name))).isEqualTo(tool(name, text)));
    }

    @Test
    void formTextThatSetsAKeyTwiceIsStillRejected() {
        Map<String, Object> pipeline = ToolArgument.forPipeline(Map.of("helm", "chart=a; chart=b"));

        assertThatThrownBy(() -> read(pipeline)).hasMessageContaining("occurs more than once");
    }

    @Test
    void recreateIsRejectedWithGitopsCommandsAndWithBatchesThatSpanClusters() {
        assertThatThrownBy(() -> read(Map.of("capacity", "recreate", "gitops", Map.of("apply", "a", "undo", "b"))))
                .hasMessageContaining("a rollback must write the old pod template");
        assertThatThrownBy(() -> read(Map.of("capacity", "recreate", "spread", "even")))
                .hasMessageContaining("could be down in several clusters");
    }
}
