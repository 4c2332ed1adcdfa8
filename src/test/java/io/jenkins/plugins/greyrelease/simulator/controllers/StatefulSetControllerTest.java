package io.jenkins.plugins.greyrelease.simulator.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.ImageBehaviour;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order, timing and faults that {@code StatefulSetContract} does not cover. */
class StatefulSetControllerTest {
    private final SetRig<StatefulSet> db = new SetRig<>(Kind.STATEFUL_SET, 1, 3);

    @Test
    void podsStartInAscendingOrderAndAreReplacedAndRemovedInDescendingOrder() {
        List<String> writes = db.recordWrites();
        db.create("{'replicas': 3}");
        db.settle();
        db.release("db:2");
        db.settle();
        db.change("{'replicas': 1}");
        db.settle();

        assertThat(String.join(", ", writes))
                .isEqualTo("create db-0, create db-1, create db-2, delete db-2, create db-2,"
                        + " delete db-1, create db-1, delete db-0, create db-0, delete db-2, delete db-1");
    }

    @Test
    void crashingPodBlocksTheNextPod() {
        db.rig.images.set("db:1", ImageBehaviour.NORMAL.neverReady().crashesAfter(Duration.ofSeconds(1)));
        db.create("{'replicas': 3}");
        db.settle();

        assertThat(db.pods()).hasSize(1);
    }

    @Test
    void minReadySecondsDelaysTheNextPod() {
        db.create("{'replicas': 2, 'minReadySeconds': 120}");
        db.rig.advance(Duration.ofSeconds(119));
        assertThat(db.pods()).hasSize(1);
        assertThat(db.get().getStatus().getReadyReplicas()).isEqualTo(1);
        assertThat(db.get().getStatus().getAvailableReplicas()).isZero();

        db.settle();

        assertThat(db.get().getStatus().getAvailableReplicas()).isEqualTo(2);
    }

    @Test
    void podOnAnUnreachableNodeIsReplacedOnlyAfterTheNodeIsDeleted() {
        db.create("{}");
        db.settle();
        String node = PodQueries.node(db.pods().get(0));
        db.nodes.down(node);
        db.settle();
        assertThat(db.pods()).singleElement().matches(pod -> !PodQueries.isActive(pod));

        db.nodes.remove(node);
        db.settle();

        db.assertRuns(1, "db:1");
    }

    @Test
    void autoscalerScalesTheSet() {
        db.create("{}");
        db.rig.api.create(
                Rig.USER,
                Kind.HPA,
                new HorizontalPodAutoscalerBuilder()
                        .withNewMetadata()
                        .withName("db")
                        .withNamespace(Rig.SHOP)
                        .endMetadata()
                        .withNewSpec()
                        .withNewScaleTargetRef("apps/v1", "StatefulSet", "db")
                        .withMinReplicas(3)
                        .withMaxReplicas(5)
                        .endSpec()
                        .build());
        db.settle();

        db.assertRuns(3, "db:1");
    }

    @Test
    void stoppedControllerManagerChangesNothing() {
        db.rig.controllers.stop();
        db.create("{}");
        db.settle();
        assertThat(db.pods()).isEmpty();

        db.rig.controllers.resume();
        db.settle();

        db.assertRuns(1, "db:1");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void disturbedControllerReplacesEachPodOnceAndOneAtATime(long seed) {
        db.create("{'replicas': 5}");
        db.settle();
        List<String> writes = db.recordWrites();
        IntSummaryStatistics serving = db.recordServing();

        db.release("db:2");
        db.disturb(seed);
        db.settle();

        db.assertRuns(5, "db:2");
        assertThat(writes).hasSize(10);
        assertThat(serving.getMin()).isEqualTo(4);
    }
}
