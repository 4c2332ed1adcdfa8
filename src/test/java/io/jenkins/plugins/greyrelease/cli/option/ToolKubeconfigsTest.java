package io.jenkins.plugins.greyrelease.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.kube.client.ClusterCredentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class ToolKubeconfigsTest {
    private final ToolKubeconfigs kubeconfigs = new ToolKubeconfigs(
            Optional.of(Path.of("/given")),
            Map.of("east", new ClusterCredentials.KubeconfigFile(Path.of("/east"), "prod-1")));

    private Programs.Call call(Map<String, String> variables, String... command) {
        return kubeconfigs.applyTo(new Programs.Call(
                List.of(command), command.length == 1, variables, Map.of(), Duration.ofMinutes(5), () -> true));
    }

    @Test
    void helmGetsTheContextOfItsCluster() {
        Programs.Call call = call(Map.of(), "helm", "--kube-context=east");

        assertThat(call.command()).containsExactly("helm", "--kube-context=prod-1");
        assertThat(call.variables()).containsEntry("KUBECONFIG", "/east");
    }

    @Test
    void otherContextComesFromTheGivenFile() {
        Programs.Call call = call(Map.of(), "helm", "--kube-context=admin");

        assertThat(call.command()).containsExactly("helm", "--kube-context=admin");
        assertThat(call.variables()).containsEntry("KUBECONFIG", "/given");
    }

    @Test
    void scriptGetsItsClusterAsTheCurrentContext() {
        Programs.Call call = call(Map.of("GREY_CLUSTER", "east"), "./deploy.sh");

        assertThat(call.variables()).containsEntry("KUBECONFIG", "{files}/kubeconfig:/east");
        assertThat(call.files().get("kubeconfig")).contains("current-context", "prod-1");
    }
}
