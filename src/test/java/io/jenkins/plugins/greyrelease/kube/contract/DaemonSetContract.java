package io.jenkins.plugins.greyrelease.kube.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Patch;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.NodePin;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The contract for DaemonSets: their API, their controller and their ControllerRevisions. Each test runs its DaemonSet
 * on three nodes. A node label that is named after the test's namespace excludes a node.
 */
interface DaemonSetContract extends ClusterUnderTest {
    String GENERATION = "deprecated.daemonset.template.generation";
    String ON_DELETE = "'updateStrategy': {'type': 'OnDelete'}";

    @Test
    default void daemonSetGetsDefaultsAndCountsTemplateChanges() {
        DaemonSet created = daemons().create("", "'nodeSelector': {'pool': 'none'}");

        assertThat(Json.<JsonNode>valueToTree(created.getSpec().getUpdateStrategy()))
                .isEqualTo(RevisionedWorkload.json(
                        "{'type': 'RollingUpdate', 'rollingUpdate': {'maxSurge': 0, 'maxUnavailable': 1}}"));
        assertThat(created.getSpec().getRevisionHistoryLimit()).isEqualTo(10);
        assertThat(created.getMetadata().getAnnotations()).containsEntry(GENERATION, "1");
        daemons().assertRejects(rolling("'maxSurge': 1"), "may not be set when maxUnavailable is non-zero");
        daemons().assertRejects(rolling("'maxUnavailable': 0"), "cannot be 0 when maxSurge is 0");
        daemons().assertRejects(rolling("'maxUnavailable': '101%'"), "must not be greater than 100%");
        assertThat(failureOf(cluster().scale(Kind.DAEMON_SET, ns(), "db", 1)).status())
                .isEqualTo(404);

        DaemonSet held = daemons().change(ON_DELETE);
        assertThat(held.getSpec().getUpdateStrategy().getRollingUpdate())
                .isEqualTo(created.getSpec().getUpdateStrategy().getRollingUpdate());
        assertThat(held.getMetadata().getAnnotations()).containsEntry(GENERATION, "1");
        DaemonSet released = daemons().release("v2");
        assertThat(released.getMetadata().getAnnotations()).containsEntry(GENERATION, "2");
        assertThat(released.getMetadata().getGeneration()).isEqualTo(3);
        assertThat(daemons()
                        .change("'updateStrategy': {'rollingUpdate': {'maxUnavailable': null}}")
                        .getSpec()
                        .getUpdateStrategy()
                        .getRollingUpdate()
                        .getMaxUnavailable())
                .isEqualTo(new IntOrString(0));
    }

    @Test
    default void daemonPodsArePinnedToTheirNodesAndTolerateNodeProblems() {
        List<String> nodes = start("");

        ControllerRevision revision = daemons().revisions().get(0);
        daemons().assertStoresTemplate(revision, RevisionedWorkload.HASH);
        daemons()
                .untilStatus("'currentNumberScheduled': 3, 'desiredNumberScheduled': 3, 'numberAvailable': 3,"
                        + " 'numberMisscheduled': 0, 'numberReady': 3, 'updatedNumberScheduled': 3,"
                        + " 'observedGeneration': 1, 'numberUnavailable': null, 'collisionCount': null");
        assertThat(daemons().pods()).map(PodQueries::node).containsExactlyInAnyOrderElementsOf(nodes);
        Pod pod = daemons().pods().get(0);
        assertThat(pod.getMetadata().getLabels())
                .containsAllEntriesOf(Map.of(
                        "app",
                        "db",
                        "pod-template-generation",
                        "1",
                        RevisionedWorkload.HASH,
                        revision.getMetadata().getLabels().get(RevisionedWorkload.HASH)));
        assertThat(NodePin.of(pod)).isEqualTo(pod.getSpec().getNodeName());
        assertThat(pod.getSpec().getTolerations())
                .map(each -> each.getKey().replace("node.kubernetes.io/", "") + " " + each.getEffect())
                .containsExactly(
                        "not-ready NoExecute",
                        "unreachable NoExecute",
                        "disk-pressure NoSchedule",
                        "memory-pressure NoSchedule",
                        "pid-pressure NoSchedule",
                        "unschedulable NoSchedule");

        daemons().remove(DeleteOptions.Propagation.BACKGROUND);
        untilVersions();
        daemons().untilRevisions();
    }

    @Test
    default void daemonPodsFollowNodeLabelsAndTaintsButIgnoreCordoning() {
        String node = start("").get(0);
        try {
            patchNode(node, "'spec': {'unschedulable': true}");
            daemons().delete(podOn(node));
            untilVersions("v1", "v1", "v1");

            patchNode(node, "'spec': {'unschedulable': null, 'taints': [{'key': 'contract', 'effect': 'NoSchedule'}]}");
            // The taint alone does not cause a sync, and a sync may run before the controller has seen the taint.
            until("a sync that sees the taint", () -> {
                int limit = daemons().read().getSpec().getRevisionHistoryLimit();
                daemons().change("'revisionHistoryLimit': " + (limit + 1));
                return daemons().read().getStatus().getNumberMisscheduled() == 1;
            });
            daemons().untilStatus("'desiredNumberScheduled': 2, 'numberMisscheduled': 1, 'numberReady': 2");
            untilVersions("v1", "v1", "v1");

            patchNode(node, "'metadata': {'labels': {'" + ns() + "': 'excluded'}}");
            untilVersions("v1", "v1");
            daemons().untilStatus("'desiredNumberScheduled': 2, 'numberMisscheduled': 0");
        } finally {
            patchNode(node, "'spec': {'unschedulable': null, 'taints': null}");
            patchNode(node, "'metadata': {'labels': {'" + ns() + "': null}}");
        }
    }

    @Test
    default void onDeleteUpdatesOnlyDeletedPodsAndRollbackReplacesOnlyThose() {
        String node = start(ON_DELETE).get(0);
        daemons().release(RevisionedWorkload.BROKEN);
        daemons().untilStatus("'updatedNumberScheduled': null, 'numberAvailable': 3");
        daemons().delete(podOn(node));
        List<String> untouched = daemons().pods().stream()
                .filter(pod -> !node.equals(NodePin.of(pod)))
                .map(pod -> pod.getMetadata().getUid())
                .toList();
        untilVersions("broken unready", "v1", "v1");
        daemons().untilStatus("'updatedNumberScheduled': 1, 'numberReady': 2, 'numberUnavailable': 1");

        daemons().release("v1");
        daemons().change(rolling(""));

        untilVersions("v1", "v1", "v1");
        daemons().untilRevisions("2 broken", "3 v1");
        assertThat(daemons().uids()).hasSize(3).containsAll(untouched);
    }

    @Test
    default void maxUnavailableIsRoundedUpAndStopsBrokenDaemonRollout() {
        start(rolling("'maxUnavailable': '34%'"));

        daemons().release(RevisionedWorkload.BROKEN);
        untilVersions("broken unready", "broken unready", "v1");
        daemons().untilStatus("'updatedNumberScheduled': 2, 'numberAvailable': 1, 'numberUnavailable': 2");

        daemons().release("v2");
        untilVersions("v2", "v2", "v2");
    }

    @Test
    default void maxSurgeKeepsTheOldDaemonPodUntilTheNewPodIsReady() {
        start(rolling("'maxUnavailable': 0, 'maxSurge': 2"));

        daemons().release(RevisionedWorkload.BROKEN);
        untilVersions("broken unready", "broken unready", "v1", "v1", "v1");
        daemons().untilStatus("'currentNumberScheduled': 3");

        daemons().release("v2");
        untilVersions("v2", "v2", "v2");
    }

    @Test
    default void daemonSetHistoryLimitAlsoCountsRevisionsInUse() {
        start("'revisionHistoryLimit': 1, " + ON_DELETE);

        List.of("v2", "v3", "v4").forEach(daemons()::release);

        daemons().untilRevisions("1 v1", "4 v4");
    }

    @Test
    default void budgetWithMaxUnavailableRejectsEveryEvictionOfDaemonPods() {
        start("");

        PodDisruptionBudgetStatus status = daemons()
                .budget("'maxUnavailable': 1", each -> !each.getConditions().isEmpty());

        assertThat(status.getConditions().get(0).getReason()).isEqualTo("SyncFailed");
        assertThat(status.getDisruptionsAllowed()).isZero();
        assertThat(failureOf(daemons().evict(daemons().pods().get(0))).reason())
                .isEqualTo(KubeException.Reason.TOO_MANY_REQUESTS);
    }

    @Test
    default void budgetWithNumericMinAvailableAllowsEvictionOfDaemonPods() {
        start("");
        daemons().budget("'minAvailable': 2", status -> Integer.valueOf(1).equals(status.getDisruptionsAllowed()));
        Pod pod = daemons().pods().get(0);

        await(daemons().evict(pod));

        until("the eviction", () -> !daemons().uids().contains(pod.getMetadata().getUid()));
        untilVersions("v1", "v1", "v1");
    }

    /** Creates the DaemonSet, waits until its pods are available, and returns its nodes. */
    private List<String> start(String specFields) {
        List<String> nodes = await(cluster().list(Kind.NODE, null, Selector.EVERYTHING)).items().stream()
                .limit(3)
                .map(node -> node.getMetadata().getName())
                .toList();
        String affinity = """
                'affinity': {'nodeAffinity': {'requiredDuringSchedulingIgnoredDuringExecution': {'nodeSelectorTerms': [
                  {'matchExpressions': [{'key': 'kubernetes.io/hostname', 'operator': 'In', 'values': ['%s']},
                                        {'key': '%s', 'operator': 'DoesNotExist'}]}]}}}
                """;
        daemons().create(specFields, affinity.formatted(String.join("', '", nodes), ns()));
        daemons().untilStatus("'numberAvailable': 3");
        return nodes;
    }

    private void patchNode(String node, String fields) {
        Patch patch = Patch.merge(RevisionedWorkload.json("{" + fields + "}").toString());
        await(cluster().patch(Kind.NODE, null, node, patch, WriteOptions.FOR_REAL));
    }

    private Pod podOn(String node) {
        return daemons().pods().stream()
                .filter(pod -> node.equals(NodePin.of(pod)))
                .findFirst()
                .orElseThrow();
    }

    private RevisionedWorkload<DaemonSet> daemons() {
        return new RevisionedWorkload<>(this, Kind.DAEMON_SET);
    }

    private void untilVersions(String... pods) {
        daemons().untilPods(pod -> "", pods);
    }

    private static String rolling(String fields) {
        return "'updateStrategy': {'type': 'RollingUpdate', 'rollingUpdate': {" + fields + "}}";
    }
}
