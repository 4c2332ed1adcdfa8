package io.jenkins.plugins.greyrelease.jenkins.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jenkins.plugins.greyrelease.deploy.Programs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AgentWorkspaceTest {
    @Test
    void builtInNodeIsRejectedWithTheDocumentedProperty() {
        assertThatThrownBy(() -> AgentWorkspace.requireAgent(false))
                .hasMessageContaining(AgentWorkspace.ALLOW_BUILT_IN_NODE);
        assertThat(Path.of("docs/permissions.md"))
                .content(StandardCharsets.UTF_8)
                .contains(AgentWorkspace.ALLOW_BUILT_IN_NODE);
    }

    @Test
    void credentialsAreMaskedInErrors() {
        String key = "a+/".repeat(5000);
        AgentWorkspace workspace = new AgentWorkspace(
                null, null, Map.of("TOKEN", "horse", "KEY", key, "APP", "cart"), Set.of("TOKEN", "KEY", "UNSET"));

        assertThat(workspace
                        .masked(new Programs.Exit(OptionalInt.of(1), "", "cart horse " + key))
                        .errors())
                .isEqualTo("cart **** ****");
    }
}
