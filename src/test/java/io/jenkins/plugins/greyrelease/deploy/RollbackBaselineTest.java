package io.jenkins.plugins.greyrelease.deploy;

import static io.jenkins.plugins.greyrelease.deploy.Revisions.configMap;
import static io.jenkins.plugins.greyrelease.deploy.Revisions.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollbackBaselineTest {
    private static final String OLD = configMap("kept") + configMap("deleted") + configMap("both");
    private static final String NEW = configMap("new") + configMap("both");

    private static Optional<Secret> amended(Secret... later) {
        List<Secret> secrets = new ArrayList<>(List.of(later));
        secrets.add(stored(1, "superseded", "", OLD));
        return RollbackBaseline.amended(HelmHistory.of(secrets), 1, object -> object.getMetadata()
                .getName()
                .equals("kept"));
    }

    private static Stream<String> names(Optional<Secret> secret) {
        return secret.flatMap(HelmRevision::of).orElseThrow().objects().stream()
                .map(each -> each.getMetadata().getName());
    }

    @Test
    void deployedRevisionGetsOnlyTheKeptObjects() {
        assertThat(names(amended(stored(2, "deployed", "", NEW)))).containsExactly("new", "both", "kept");
    }

    @Test
    void failedUpgradeGetsAllOldObjects() {
        assertThat(names(amended(stored(2, "failed", "", NEW)))).containsExactly("new", "both", "kept", "deleted");
    }

    @ParameterizedTest
    @CsvSource({"pending-rollback, Rollback to 1", "failed, Rollback \"cart\" failed: timeout"})
    void incompleteRollbackListsTheNewVersionFirst(String status, String description) {
        assertThat(names(amended(stored(2, "superseded", "", NEW), stored(3, status, description, OLD))))
                .containsExactly("new", "both", "kept", "deleted", "both");
    }

    @Test
    void revisionThatDropsNothingIsNotWritten() {
        assertThat(amended(stored(2, "deployed", "", OLD + configMap("new")))).isEmpty();
    }

    @Test
    void amendmentIsIdempotentAndReversible() {
        Secret original = stored(2, "deployed", "", NEW);
        Secret amended = amended(original).orElseThrow();

        assertThat(amended(amended)).isEmpty();
        assertThat(HelmHistory.of(List.of(amended)).latest().flatMap(RollbackBaseline::restored))
                .contains(original);
    }
}
