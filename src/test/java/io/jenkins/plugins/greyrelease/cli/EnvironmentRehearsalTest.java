package io.jenkins.plugins.greyrelease.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentRehearsalTest {
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s}
            spec:
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec: {containers: [{name: app, image: '%1$s:1', env: [{name: URL, value: 'http://%2$s'}]}]}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: 80}]}}
            ---
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"images: [cart: 'cart:2']", "manifests: 'k8s'", "helm: [chart: 'chart', release: 'cart']"})
    void findsTheCallersInTheManifestsOfTheBase(String change) throws IOException {
        Shell shell = new Shell(directory);
        String cart = DEPLOYMENT.formatted("cart", "db");
        String base =
                shell.file("base.yaml", cart + DEPLOYMENT.formatted("web", "cart") + DEPLOYMENT.formatted("db", "x"));
        shell.file("k8s/cart.yaml", cart);
        shell.file("chart/Chart.yaml", "{apiVersion: v2, name: cart, version: 1.0.0}");
        shell.file("chart/templates/cart.yaml", cart);
        String pipeline = shell.file("Jenkinsfile", """
                node {
                  def made = testEnvironment(cluster: 'test', base: 'shop', branch: 'a', %s) {
                    echo "web is at ${env.GREY_ENV_ADDRESS_WEB}"
                  }
                  echo "copied ${made.copied} and shared ${made.shared}"
                }
                """.formatted(change));

        assertThat(shell.rehearse(pipeline, "--manifests", base))
                .as(shell.out() + shell.err())
                .isEqualTo(ExitCodes.OK);

        // Without Helm, a generated workload that calls nothing stands in for the chart.
        assumeThat(shell.read("trace.txt") + shell.out()).doesNotContain("helm is not installed");
        assertThat(shell.read("trace.txt")).contains("web is at web.env-a-", "copied [deployment/web] and shared [db]");
    }
}
