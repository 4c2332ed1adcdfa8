package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.workload.inplace.InPlaceRig;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.step.AppName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands against a StatefulSet or DaemonSet named {@code db}, in a namespace that is named like a kind. */
class InPlaceCommandsTest {
    private Shell shell;
    private VirtualFleet fleet;
    private String kubeconfig;

    @BeforeEach
    void shell(@TempDir Path dir) throws IOException {
        shell = new Shell(dir);
        kubeconfig = shell.file("kubeconfig", VirtualFleet.KUBECONFIG);
    }

    private void install(String kind) {
        WorkloadKind parsed = AppName.kind(kind).orElseThrow();
        String yaml = InPlaceRig.yaml(parsed, "db", "v1", parsed == WorkloadKind.STATEFUL_SET ? "replicas: 3," : "");
        fleet = new VirtualFleet(
                FleetSpec.simulated(List.of("east", "west")),
                Manifests.parse("db.yaml", "---\n" + yaml, "sts"),
                List.of());
    }

    private String grey(int code, String command) throws Exception {
        return grey(Duration.ofMinutes(30), code, command);
    }

    private String grey(Duration limit, int code, String command) throws Exception {
        VirtualFleet.Result result =
                fleet.grey(limit, (command + " --kubeconfig " + kubeconfig + " --context east,west").split(" "));
        assertThat(result.code()).as(result.output()).isEqualTo(code);
        return result.output();
    }

    /** Leaves a release without an owner while the pod of its first batch has not been ready for long enough. */
    private void startAndLeave(String app) throws Exception {
        grey(
                Duration.ofSeconds(40),
                ExitCodes.ABORTED,
                "run --app " + app + " --image db:v2 --batches 1,1,rest --no-check --min-ready-seconds 90");
    }

    private void assertRuns(String image) throws Exception {
        JsonNode versions =
                Json.readTree(grey(ExitCodes.OK, "versions sts/db --json")).at("/apps/0/versions");
        assertThat(versions.toString())
                .isEqualTo("[{\"images\":[\"" + image + "\"],\"clusters\":[\"east\",\"west\"],\"releasing\":[]}]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset", "daemonset"})
    void releaseInProgressIsShownAndResumed(String kind) throws Exception {
        install(kind);
        startAndLeave("sts/db");

        assertThat(grey(ExitCodes.OPEN, "status"))
                .contains("sts/" + kind + "/db", "batch 1/3", "new 1/1 ready", "grey resume --app sts/" + kind + "/db");
        JsonNode release =
                Json.readTree(grey(ExitCodes.OPEN, "status sts/db --json")).at("/releases/0");
        assertThat(release.path("app").asText()).isEqualTo("db");
        assertThat(release.path("kind").asText()).isEqualToIgnoringCase(kind);
        assertThat(release.at("/clusters/0/old/ready").asInt()).isGreaterThan(1);
        assertThat(grey(ExitCodes.OK, "versions"))
                .contains("db:v1", "release in progress in east")
                .doesNotContain("db:v2");

        grey(ExitCodes.OK, "pause --app sts/db");
        grey(ExitCodes.OK, "resume --app sts/" + kind + "/db --no-check");

        assertRuns("db:v2");
        assertThat(grey(ExitCodes.OK, "history sts/db")).contains("released in 2 clusters");
    }

    @ParameterizedTest
    @CsvSource({
        "statefulset, rollback, db:v1",
        "daemonset, rollback, db:v1",
        "statefulset, promote --yes, db:v2",
        "daemonset, next --no-check, db:v2"
    })
    void commandFindsTheReleaseByName(String kind, String command, String image) throws Exception {
        install(kind);
        startAndLeave("sts/" + kind + "/db");

        assertThat(grey(ExitCodes.OK, command + " --app sts/db")).doesNotContain("Deployment", "canary");

        assertRuns(image);
    }

    @ParameterizedTest
    @ValueSource(strings = {"statefulset", "daemonset"})
    void savedPlanIsReleasedAndRolledBack(String kind) throws Exception {
        install(kind);
        Path plan = shell.path("plan.json");
        assertThat(grey(ExitCodes.OK, "plan --against live --app sts/db --image db:v2 --batches 1,rest --out " + plan))
                .contains("are replaced in place");
        grey(ExitCodes.OK, "run --no-check --plan " + plan);
        assertRuns("db:v2");

        String id = Json.readTree(grey(ExitCodes.OK, "history --json"))
                .at("/releases/0/release")
                .asText();
        grey(ExitCodes.OK, "rollback --app sts/db --release " + id);
        assertRuns("db:v1");

        grey(ExitCodes.OK, "run --app sts/db --earlier db:v2 --no-check");
        assertRuns("db:v2");
    }

    @Test
    void newerReleaseSupersedesAnUnfinishedOne() throws Exception {
        install("statefulset");
        startAndLeave("sts/db");

        grey(ExitCodes.OK, "run --app sts/db --image db:v3 --batches rest --no-check --supersede");

        assertRuns("db:v3");
    }

    @Test
    void specifiedKindIsNeverReplaced() throws Exception {
        install("statefulset");

        assertThat(grey(ExitCodes.OK, "history sts/db")).contains("no releases of sts/db");
        assertThat(grey(ExitCodes.BAD_INPUT, "status sts/ds/db")).contains("DaemonSet sts/db does not exist");
        assertThat(grey(ExitCodes.BAD_INPUT, "status sts/job/db")).contains("The kind must be");
        assertThat(grey(ExitCodes.BAD_INPUT, "run --app sts/deploy/db --image db:v2 --batches rest --no-check"))
                .contains("is a StatefulSet, not a Deployment");
        assertThat(grey(ExitCodes.BAD_INPUT, "isolate --app sts/sts/db --pod worst"))
                .contains("does not support StatefulSets");
        assertThat(fleet.writes()).isEmpty();
    }

    @Test
    void followerIsNotTakenAwayFromALeaderOfAnotherKind() throws Exception {
        String lock = ReleaseLabels.RELEASE + ": x7f2a";
        String both = "---\n"
                + InPlaceRig.yaml(WorkloadKind.STATEFUL_SET, "db", "v1", "")
                        .replace("{name: db}", "{name: db, labels: {" + lock + "}}")
                + "---\n"
                + InPlaceRig.yaml(WorkloadKind.DAEMON_SET, "agent", "v1", "")
                        .replace(
                                "{name: agent}",
                                "{name: agent, labels: {" + lock + ", " + ReleaseLabels.LEADER + ": db}}");
        fleet = new VirtualFleet(
                FleetSpec.simulated(List.of("east", "west")), Manifests.parse("all.yaml", both, "sts"), List.of());

        assertThat(grey(ExitCodes.OPEN, "status sts/agent")).contains("sts/statefulset/db");
        assertThat(grey(
                        ExitCodes.BAD_INPUT,
                        "run --app sts/agent --image agent:v3 --batches rest --no-check --supersede"))
                .contains("daemonset/agent is part of release");
    }
}
