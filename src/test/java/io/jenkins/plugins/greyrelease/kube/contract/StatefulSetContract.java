package io.jenkins.plugins.greyrelease.kube.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The contract for StatefulSets: their API, their controller and their ControllerRevisions. */
interface StatefulSetContract extends ClusterUnderTest {
    String CLAIMS = "'volumeClaimTemplates': [{'metadata': {'name': 'data'}, 'spec': {'accessModes': ['ReadWriteOnce'],"
            + " 'resources': {'requests': {'storage': '1Gi'}}}}]";

    @Test
    default void statefulSetGetsDefaultsAndRejectsInvalidChanges() {
        StatefulSetSpec spec = set().create("'replicas': 0, " + CLAIMS, "").getSpec();

        assertThat(Json.<JsonNode>valueToTree(spec.getUpdateStrategy()))
                .isEqualTo(RevisionedWorkload.json("{'type': 'RollingUpdate', 'rollingUpdate': {'partition': 0}}"));
        assertThat(spec.getPodManagementPolicy()).isEqualTo("OrderedReady");
        assertThat(spec.getRevisionHistoryLimit()).isEqualTo(10);
        assertThat(spec.getVolumeClaimTemplates().get(0).getSpec().getVolumeMode())
                .isEqualTo("Filesystem");
        set().assertRejects(
                        "'updateStrategy': {'type': 'OnDelete'}", "only allowed for updateStrategy 'RollingUpdate'");
        set().assertRejects(partition(-1), "must be greater than or equal to 0");
        for (String immutable :
                List.of("'serviceName': 'other'", "'podManagementPolicy': 'Parallel'", "'volumeClaimTemplates': []")) {
            set().assertRejects(immutable, "updates to statefulset spec for fields other than");
        }
        assertThat(set().change(CLAIMS).getMetadata().getGeneration()).isEqualTo(1);
        StatefulSet changed = set().change("'updateStrategy': {'rollingUpdate': null}");
        assertThat(changed.getSpec().getUpdateStrategy().getRollingUpdate()).isNull();
        assertThat(changed.getMetadata().getGeneration()).isEqualTo(2);
    }

    @Test
    default void statefulPodsGetIdentityAndClaimsThatOutliveThem() {
        set().create("'replicas': 2, 'serviceName': 'peers', " + CLAIMS, "");
        untilPods("db-0 v1", "db-1 v1");

        ControllerRevision revision = set().revisions().get(0);
        String name = revision.getMetadata().getName();
        set().assertStoresTemplate(revision, "controller.kubernetes.io/hash");
        set().untilStatus("'replicas': 2, 'readyReplicas': 2, 'availableReplicas': 2, 'currentReplicas': 2,"
                + " 'updatedReplicas': 2, 'collisionCount': 0, 'currentRevision': '%s', 'updateRevision': '%s'"
                        .formatted(name, name));
        Pod pod = set().pods().get(1);
        assertThat(pod.getMetadata().getLabels())
                .containsEntry(RevisionedWorkload.HASH, name)
                .containsEntry("statefulset.kubernetes.io/pod-name", "db-1");
        assertThat(pod.getSpec().getHostname() + "." + pod.getSpec().getSubdomain())
                .isEqualTo("db-1.peers");
        assertThat(pod.getSpec().getVolumes().get(0).getPersistentVolumeClaim().getClaimName())
                .isEqualTo("data-db-1");

        await(cluster().scale(Kind.STATEFUL_SET, ns(), "db", 1));
        untilPods("db-0 v1");
        set().remove(DeleteOptions.Propagation.BACKGROUND);
        untilPods();
        set().untilRevisions();
        assertThat(claims()).containsExactly("data-db-0", "data-db-1");
    }

    @Test
    default void retentionPolicyDeletesClaims() {
        assumeMinor(27);
        set().create(
                        "'replicas': 2, 'persistentVolumeClaimRetentionPolicy': {'whenScaled': 'Delete', 'whenDeleted': 'Delete'}, "
                                + CLAIMS,
                        "");
        untilPods("db-0 v1", "db-1 v1");

        set().change("'replicas': 1");
        until("one claim", () -> claims().equals(List.of("data-db-0")));
        set().remove(DeleteOptions.Propagation.BACKGROUND);
        until("no claims", () -> claims().isEmpty());
    }

    @Test
    default void podsBelowThePartitionKeepTheCurrentRevision() {
        set().create("'replicas': 2, " + partition(Integer.MAX_VALUE), "");
        untilPods("db-0 v1", "db-1 v1");
        set().release("v2");
        set().change("'replicas': 3");
        untilPods("db-0 v1", "db-1 v1", "db-2 v1");
        set().untilStatus("'currentReplicas': 3, 'updatedReplicas': null");

        set().change(partition(2));
        untilPods("db-0 v1", "db-1 v1", "db-2 v2");
        set().delete(set().pods().get(1));
        untilPods("db-0 v1", "db-1 v1", "db-2 v2");
        set().untilStatus("'currentReplicas': 2, 'updatedReplicas': 1, 'readyReplicas': 3");

        set().change(partition(0));
        untilPods("db-0 v2", "db-1 v2", "db-2 v2");
        set().untilStatus("'currentReplicas': 3, 'currentRevision': '%s'"
                .formatted(set().read().getStatus().getUpdateRevision()));
    }

    @Test
    default void partitionCountsFromTheFirstOrdinal() {
        assumeMinor(27);
        set().create("'replicas': 2, 'ordinals': {'start': 10}, " + partition(Integer.MAX_VALUE), "");
        untilPods("db-10 v1", "db-11 v1");
        set().release("v2");
        set().delete(set().pods().get(1));
        untilPods("db-10 v1", "db-11 v1");

        set().change(partition(1));

        untilPods("db-10 v1", "db-11 v2");
    }

    @Test
    default void onDeleteLeavesTheCurrentRevisionStale() {
        set().create("'updateStrategy': {'type': 'OnDelete'}", "");
        untilPods("db-0 v1");
        String first = set().revisions().get(0).getMetadata().getName();
        set().release("v2");
        set().delete(set().pods().get(0));
        untilPods("db-0 v2");
        set().untilStatus("'readyReplicas': 1, 'updatedReplicas': 1, 'currentReplicas': null, 'currentRevision': '%s'"
                .formatted(first));

        set().change(partition(Integer.MAX_VALUE)
                + ", 'template': {'spec': {'containers': [{'name': 'server', 'image': 'db:v3'}]}}");
        set().delete(set().pods().get(0));

        untilPods("db-0 v1");
    }

    @Test
    default void orderedRollbackHangsUntilTheUnreadyPodIsDeleted() {
        breakLastPod("OrderedReady");

        set().release("v1");

        set().untilRevisions("2 broken", "3 v1");
        assertThat(set().pods()).map(RevisionedWorkload::describe).containsExactly("v1", "broken unready");
        set().delete(set().pods().get(1));
        untilPods("db-0 v1", "db-1 v1");
    }

    @Test
    default void parallelRollbackReplacesTheUnreadyPod() {
        breakLastPod("Parallel");

        set().release("v1");

        untilPods("db-0 v1", "db-1 v1");
    }

    @Test
    default void statefulSetHistoryLimitCountsOnlyUnusedRevisions() {
        set().create("'revisionHistoryLimit': 1, " + partition(1), "");
        untilPods("db-0 v1");

        List.of("v2", "v3", "v4").forEach(set()::release);

        set().untilRevisions("1 v1", "3 v3", "4 v4");
    }

    @Test
    default void recreatedStatefulSetAdoptsItsPodsAndRevisions() {
        set().create("", "");
        untilPods("db-0 v1");
        List<String> pods = set().uids();
        set().remove(DeleteOptions.Propagation.ORPHAN);

        set().create("", "");

        set().untilStatus("'readyReplicas': 1, 'updatedReplicas': 1");
        set().untilRevisions("1 v1");
        assertThat(set().uids()).isEqualTo(pods);
    }

    @Test
    default void budgetLimitsEvictionsButNotTheStatefulSetController() {
        set().create("'replicas': 2", "");
        untilPods("db-0 v1", "db-1 v1");
        set().budget("'maxUnavailable': 0", status -> Integer.valueOf(2).equals(status.getDesiredHealthy()));

        assertThat(failureOf(set().evict(set().pods().get(0))).reason())
                .isEqualTo(KubeException.Reason.TOO_MANY_REQUESTS);
        set().release("v2");
        untilPods("db-0 v2", "db-1 v2");
    }

    private void breakLastPod(String policy) {
        set().create("'replicas': 2, 'podManagementPolicy': '" + policy + "'", "");
        untilPods("db-0 v1", "db-1 v1");
        set().release(RevisionedWorkload.BROKEN);
        untilPods("db-0 v1", "db-1 broken unready");
        set().untilStatus("'replicas': 2, 'readyReplicas': 1, 'currentReplicas': 1, 'updatedReplicas': 1");
    }

    private void assumeMinor(int minor) {
        KubernetesVersion version = await(cluster().version());
        assumeTrue(
                version.equals(KubernetesVersion.UNKNOWN) || version.minor() >= minor, "needs Kubernetes 1." + minor);
    }

    private RevisionedWorkload<StatefulSet> set() {
        return new RevisionedWorkload<>(this, Kind.STATEFUL_SET);
    }

    private void untilPods(String... pods) {
        set().untilPods(pod -> pod.getMetadata().getName() + " ", pods);
    }

    private List<String> claims() {
        return await(cluster().list(Kind.PVC, ns(), Selector.of(Map.of("app", "db")))).items().stream()
                .map(claim -> claim.getMetadata().getName())
                .toList();
    }

    private static String partition(int partition) {
        return "'updateStrategy': {'type': 'RollingUpdate', 'rollingUpdate': {'partition': " + partition + "}}";
    }
}
