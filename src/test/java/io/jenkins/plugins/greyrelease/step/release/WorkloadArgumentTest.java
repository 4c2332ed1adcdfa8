package io.jenkins.plugins.greyrelease.step.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseRecord;
import io.jenkins.plugins.greyrelease.release.state.ReleaseSpecJson;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadArgumentTest {

    private static CanaryBatchArgs args(String app, Map<String, Object> more) {
        Map<String, Object> given =
                new HashMap<>(Map.of("app", app, "image", "shop/app:2", "batches", List.of(1, "rest")));
        given.putAll(more);
        return CanaryBatchArgs.from(given);
    }

    @ParameterizedTest
    @CsvSource({
        "db, DEPLOYMENT, ROLLBACK",
        "deployment/db, DEPLOYMENT, ROLLBACK",
        "statefulset/db, STATEFUL_SET, PAUSE",
        "StatefulSet/db, STATEFUL_SET, PAUSE",
        "sts/db, STATEFUL_SET, PAUSE",
        "ds/db, DAEMON_SET, ROLLBACK"
    })
    void theKindSelectsTheDefaultReaction(String app, WorkloadKind kind, OnFailure reaction) {
        CanaryBatchArgs args = args(app, Map.of());

        assertThat(args.appName()).isEqualTo(new AppName(kind, "db"));
        assertThat(args.failures()).isEqualTo(new FailurePolicy(reaction, reaction, 0));
        assertThat(args.workload().allowsDowngrade()).isFalse();
    }

    @Test
    void onlyAnExplicitRollbackAllowsADowngrade() {
        assertThat(args("sts/db", Map.of("onFailure", "rollback")).workload().allowsDowngrade())
                .isTrue();
        assertThat(args("cart", Map.of("onFailure", "rollback", "helm", "chart=shop"))
                        .workload()
                        .allowsDowngrade())
                .isTrue();
        assertThat(args("cart", Map.of("onFailure", "rollback")).workload())
                .as("the plan hash of an image release stays the same")
                .isEqualTo(WorkloadPolicy.DEFAULT);
    }

    @Test
    void nodeOptionsSurviveInTheReleaseRecord() {
        CanaryBatchArgs args = args(
                "ds/agent", Map.of("firstNodes", List.of("example.com/pool=canary", "edge="), "topologyKey", "rack"));
        ReleaseSpec spec = args.spec(List.of("gd9-a"), new ReleaseSpec.Change.Image(Optional.empty(), "shop/app:2"));
        String plan = PlanBinding.label(PlanBinding.of(spec).hash());
        ConfigMap record = new ConfigMapBuilder()
                .addToData(ReleaseRecord.REQUEST, ReleaseSpecJson.of(spec, plan).orElseThrow())
                .build();

        assertThat(ReleaseSpecJson.in(Optional.of(record), plan)).contains(spec);
        assertThat(spec.workload().isFirst(Map.of("example.com/pool", "canary", "edge", "")))
                .isTrue();
        assertThat(spec.workload().isFirst(Map.of("example.com/pool", "canary")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            job/db   | soak           | 1s            | app
            sts/     | soak           | 1s            | app
            sts/db   | traffic        | pods          | is not valid for a StatefulSet
            sts/db   | capacity       | surge         | is not valid for a StatefulSet
            ds/agent | maxSurge       | 1             | is not valid for a DaemonSet
            sts/db   | maxUnavailable | 2             | must be 1 for a StatefulSet
            ds/agent | maxUnavailable | 0%            | must be greater than 0 for a DaemonSet
            ds/agent | deploy         | apply=./up.sh | a command can replace the update strategy
            ds/agent | firstNodes     | canary        | must list node labels as key=value
            ds/agent | topologyKey    | rack=1        | must be the key of a node label
            sts/db   | topologyKey    | rack          | is only valid for a DaemonSet
            cart     | firstNodes     | pool=canary   | is only valid for a DaemonSet
            """)
    void rejectsWhatDoesNotApply(String app, String parameter, String value, String reason) {
        assertThatThrownBy(() -> args(app, Map.of(parameter, value)))
                .isInstanceOf(BadArgumentsException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void rejectsBlueGreen() {
        assertThatThrownBy(() -> CanaryBatchArgs.blueGreen(Map.of("app", "sts/db", "image", "db:2")))
                .hasMessageContaining("Blue-green needs two complete versions at once");
    }
}
