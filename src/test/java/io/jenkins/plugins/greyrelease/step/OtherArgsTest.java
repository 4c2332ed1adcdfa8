package io.jenkins.plugins.greyrelease.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.step.catalog.StepCatalog;
import io.jenkins.plugins.greyrelease.step.release.RollbackArgs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OtherArgsTest {

    @Test
    void rollbackDefaultsToPreviousVersionInOneBatch() {
        RollbackArgs args = RollbackArgs.from(Map.of("app", "cart"));
        assertThat(args.batches().sizes()).containsExactly(new BatchSize.Percent(100));
        assertThat(args.spec(List.of("a")).change()).isEqualTo(new ReleaseSpec.Change.Earlier(Optional.empty()));
    }

    @Test
    void rollbackReversesClusterOrderUnlessClustersAreNamed() {
        assertThat(RollbackArgs.from(Map.of("app", "cart"))
                        .spec(List.of("gd9-a", "gd9-b"))
                        .clusters())
                .containsExactly("gd9-b", "gd9-a");
        assertThat(RollbackArgs.from(Map.of("app", "cart", "clusters", List.of("gd9-a", "gd9-b")))
                        .spec(List.of("gd9-a", "gd9-b"))
                        .clusters())
                .containsExactly("gd9-a", "gd9-b");
    }

    @Test
    void rollbackAcceptsRevisionOrImage() {
        assertThat(RollbackArgs.from(Map.of("app", "cart", "to", 7)).to()).contains("7");
        assertThat(RollbackArgs.from(Map.of("app", "cart", "to", "shop/cart:1.3"))
                        .to())
                .contains("shop/cart:1.3");
        assertThatThrownBy(() -> RollbackArgs.from(Map.of("app", "cart", "to", "last week")))
                .hasMessageContaining("to: 'last week': must be a revision number (1 or higher) or an image");
    }

    @Test
    void rollbackHonoursSpreadAndMaxParallel() {
        ReleaseSpec defaults = RollbackArgs.from(Map.of("app", "cart")).spec(List.of("a", "b"));
        assertThat(defaults.batches().spread()).isEqualTo(Spread.SEQUENCE);
        assertThat(defaults.batches().maxParallel()).isEqualTo(1);
        assertThat(RollbackArgs.from(Map.of("app", "cart", "maxParallel", 5))
                        .spec(List.of("a", "b"))
                        .batches()
                        .maxParallel())
                .isEqualTo(5);
        assertThat(RollbackArgs.from(Map.of("app", "cart", "spread", "even"))
                        .spec(List.of("a", "b"))
                        .batches()
                        .spread())
                .isEqualTo(Spread.EVEN);
        assertThatThrownBy(() -> RollbackArgs.from(Map.of("app", "cart", "spread", "even", "maxParallel", 5)))
                .hasMessageContaining("maxParallel: 5: is only valid if 'spread' is 'sequence'");
    }

    @Test
    void catalogListsStepsAndTheirParameters() {
        assertThat(StepCatalog.all())
                .extracting(StepSpec::name)
                .containsSubsequence(
                        "buildBaseImage",
                        "buildImage",
                        "harborSync",
                        "sonarGate",
                        "jiraChange",
                        "manualApproval",
                        "canaryBatch",
                        "rollback",
                        "hpaPolicy",
                        "pdbGuard",
                        "nodeMaintenance");
        assertThat(StepCatalog.named("nodeMaintenance").orElseThrow().names())
                .containsExactly(
                        "cluster",
                        "nodes",
                        "maxParallel",
                        "drainTimeout",
                        "readyTimeout",
                        "reboots",
                        "emptyDir",
                        "gracePeriod",
                        "podSelector",
                        "force",
                        "dryRun");
        assertThat(StepCatalog.CANARY_BATCH.parameters())
                .allMatch(p -> !p.help().isBlank()
                                && p.isRequired() == p.defaultDescription().isEmpty()
                        || List.of("image", "manifests", "kustomize", "helm", "deploy", "manifest")
                                .contains(p.name()));
    }
}
