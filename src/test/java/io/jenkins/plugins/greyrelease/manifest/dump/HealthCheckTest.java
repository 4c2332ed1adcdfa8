package io.jenkins.plugins.greyrelease.manifest.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs translated liveness probes with real shells and clients, against a server of this test. */
@EnabledOnOs(OS.LINUX)
class HealthCheckTest {
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();

    /** Holds a port on which connections are refused. */
    private final Socket closed = new Socket();

    private HttpServer server;
    private volatile int status;

    @TempDir
    private Path dir;

    @BeforeEach
    void listen() throws IOException {
        closed.bind(new InetSocketAddress("127.0.0.1", 0));
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().get("Host") + " "
                    + exchange.getRequestHeaders().get("X-Token") + " "
                    + exchange.getRequestHeaders().get("User-Agent"));
            exchange.getResponseHeaders().add("Location", "http://127.0.0.1:" + closed.getLocalPort() + "/login");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void close() throws IOException {
        server.stop(0);
        closed.close();
    }

    static Stream<Arguments> images() {
        return LocalContainer.SHELLS.stream()
                .flatMap(shell -> Stream.of("curl", "bash", "wget").map(client -> Arguments.of(shell, client)));
    }

    private static Container container(String fields) {
        return new KubernetesSerialization().unmarshal("--- {name: cart, " + fields + "}", Container.class);
    }

    private static boolean dumps(LocalContainer local, String fields) throws IOException, InterruptedException {
        for (Path file : local.files("")) {
            Files.delete(file);
        }
        assertThat(local.preStop(local.hooked(container(fields), Map.of("command", "echo evidence"))))
                .isEqualTo(new LocalContainer.Result(0, ""));
        return !local.files(".dump").isEmpty();
    }

    private static String probe(int port, String action) {
        return "ports: [{name: web, containerPort: " + port + "}], livenessProbe: {timeoutSeconds: 200, " + action
                + "}";
    }

    @ParameterizedTest
    @MethodSource("images")
    void httpProbeIsRepeatedWithEachClient(String shell, String client) throws IOException, InterruptedException {
        assumeThat(LocalContainer.find(client)).isPresent();
        LocalContainer local = new LocalContainer(dir, shell);
        local.install(client);
        local.environment.put("http_proxy", "http://127.0.0.1:" + closed.getLocalPort());
        String get = "httpGet: {port: web, path: 'live?a=$b&c=*', httpHeaders: [{name: host, value: cart.example},"
                + " {name: X-Token, value: 'it''s $HOME `x`'}]}";
        for (int code : List.of(200, 204, 302, 401, 503)) {
            status = code;
            assertThat(dumps(local, probe(server.getAddress().getPort(), get)))
                    .as("status " + code)
                    .isEqualTo(code >= 400);
        }
        assertThat(requests).hasSize(5).containsOnly("/live?a=$b&c=* [cart.example] [it's $HOME `x`] [kube-probe/1.0]");
        assertThat(dumps(local, probe(closed.getLocalPort(), get)))
                .as("connection refused")
                .isTrue();

        requests.clear();
        dumps(local, probe(server.getAddress().getPort(), "httpGet: {port: web}"));
        assertThat(requests)
                .containsExactly("/ [127.0.0.1:" + server.getAddress().getPort() + "] null [kube-probe/1.0]");
    }

    @Test
    void tcpProbeFailsOnlyIfThePortIsClosed() throws IOException, InterruptedException {
        LocalContainer local = new LocalContainer(dir, LocalContainer.SHELLS.get(0));
        local.install("bash");
        assertThat(dumps(local, probe(server.getAddress().getPort(), "tcpSocket: {port: web}")))
                .isFalse();
        assertThat(dumps(local, probe(closed.getLocalPort(), "tcpSocket: {port: web}")))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"httpGet: {port: web}", "tcpSocket: {port: web}", "exec: {command: [missing]}"})
    void aCheckWithoutItsProgramDoesNotCountAsFailed(String action) throws IOException, InterruptedException {
        assertThat(dumps(new LocalContainer(dir, LocalContainer.SHELLS.get(0)), probe(closed.getLocalPort(), action)))
                .isFalse();
    }

    @Test
    void variablesInAnExecProbeAreExpandedAsByTheKubelet() throws IOException, InterruptedException {
        LocalContainer local = new LocalContainer(dir, LocalContainer.SHELLS.get(0));
        local.script("probe-app", "printf '%s|' \"$@\" >arguments");
        local.environment.putAll(Map.of("PORT", "80 81", "SECRET", "hidden"));
        dumps(
                local,
                "env: [{name: PORT, value: '80 81'}, {name: SECRET, valueFrom: {secretKeyRef: {name: a, key: b}}}], "
                        + probe(
                                1,
                                "exec: {command: [probe-app, 'p=$(PORT)', '$$(PORT)', '$(OTHER)', '$(SECRET)', '$PORT']}"));
        assertThat(local.root.resolve("arguments")).content().isEqualTo("p=80 81|$(PORT)|$(OTHER)||$PORT|");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            image: cart                                                  | does not exist
            livenessProbe: {grpc: {port: 1}}                             | uses gRPC
            livenessProbe: {tcpSocket: {port: web}}                      | uses the undeclared port web
            livenessProbe: {httpGet: {port: 1, path: '/a b'}}            | has a path
            livenessProbe: {httpGet: {port: 1, path: '/a/../b'}}         | has a path
            env: [{name: a.b, value: c}], livenessProbe: {exec: {command: ['$(a.b)']}} | uses the variable a.b
            """)
    void aProbeThatCannotBeRepeatedNeedsAnExplicitCheck(String fields, String reason) {
        assertThatThrownBy(() -> HealthCheck.of(container(fields)))
                .hasMessageContainingAll(reason, "Set 'healthCheck'");
    }
}
