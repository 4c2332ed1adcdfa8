package io.jenkins.plugins.greyrelease.release.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.release.traffic.Division;
import io.jenkins.plugins.greyrelease.release.traffic.ProxyRules;
import io.jenkins.plugins.greyrelease.release.traffic.VersionNames;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs nginx and HAProxy with the files from {@code examples/traffic}. Each proxy sits between a client and two backend
 * servers: one for the old version and one for the new version.
 */
class ProxyExamplesTest {
    private static final Path EXAMPLES = Path.of("examples/traffic");
    /** This ID is so large that a double, with 53 bits of precision, cannot distinguish it from the next IDs. */
    private static final long FIRST_USER = 861_380_013_800_000_000L;

    private static final int USERS = 10_000;
    /**
     * The number of requests to send at once on one connection. These requests and their responses fit into the
     * connection's buffers.
     */
    private static final int PIPELINE_DEPTH = 100;

    private static final List<String> FIRST_NAMES =
            List.of("ada", "bo", "chen", "fatima", "ivan", "kofi", "lena", "mei", "pia", "tom");
    private static final List<String> LAST_NAMES =
            List.of("berg", "diaz", "garcia", "haas", "ito", "kim", "lin", "okafor", "rossi", "wang");

    @TempDir
    private Path directory;

    private final HttpServer stable = pod("stable");
    private final HttpServer canary = pod("canary");
    private final HttpServer placeholder = pod("placeholder");
    private final HttpClient client = HttpClient.newHttpClient();
    private URI proxy;
    private long process;

    ProxyExamplesTest() throws IOException {}

    private static HttpServer pod(String version) throws IOException {
        return pod(version, InetAddress.getLoopbackAddress());
    }

    private static HttpServer pod(String version, InetAddress address) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            // Send no body. A body would be a separate packet, which is delayed for 40 ms until the client acknowledges
            // the previous packet.
            exchange.getResponseHeaders().set("Version", version);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    @AfterEach
    void close() {
        ProcessHandle.of(process).ifPresent(ProcessHandle::destroy);
        stable.stop(0);
        canary.stop(0);
        placeholder.stop(0);
    }

    @Test
    void nginxSendsEachRequestToItsVersion() throws Exception {
        install("nginx", "/usr/lib/nginx/modules/ngx_http_lua_module.so");
        startNginx();
        eachRequestGetsItsVersion();
        assertUsersStayOnNewVersionAsShareGrows();
    }

    @Test
    void nginxReachesAPodWithAnIpv6Address() throws Exception {
        InetAddress loopback = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "this machine has no IPv6");
        install("nginx", "/usr/lib/nginx/modules/ngx_http_lua_module.so");
        HttpServer pod = pod("ipv6", loopback);
        try {
            Files.writeString(
                    directory.resolve("rules.json"),
                    "{\"cart\": {\"endpoints\": [\"[::1]:" + pod.getAddress().getPort() + "\"]}}");
            startNginx();
            assertThat(servingVersion("", "")).isEqualTo("ipv6");
        } finally {
            pod.stop(0);
        }
    }

    private void startNginx() throws Exception {
        Files.writeString(directory.resolve("main.conf"), """
            load_module /usr/lib/nginx/modules/ndk_http_module.so;
            load_module /usr/lib/nginx/modules/ngx_http_lua_module.so;
            %s
            pid %2$s/pid;
            error_log %2$s/error.log;
            events {}
            http {
              access_log off;
              client_body_temp_path %2$s/body;
              proxy_temp_path %2$s/proxy;
              fastcgi_temp_path %2$s/fastcgi;
              uwsgi_temp_path %2$s/uwsgi;
              scgi_temp_path %2$s/scgi;
              include %2$s/nginx.conf;
            }
            """.formatted(
                        "root".equals(System.getProperty("user.name")) ? "user root;" : "", directory));
        start("nginx", "-c", directory + "/main.conf", "-e", directory + "/error.log");
    }

    @Test
    void haproxySendsEachRequestToItsVersion() throws Exception {
        install("haproxy", "/usr/lib/x86_64-linux-gnu/lua/5.3/cjson.so");
        start("haproxy", "-D", "-f", directory + "/haproxy.cfg", "-p", directory + "/pid");
        eachRequestGetsItsVersion();
        assertUsersStayOnNewVersionAsShareGrows();
    }

    /** Copies the example files to a writable directory, and writes the rules to the path that the examples read. */
    private void install(String program, String needed) throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin", program)) && Files.exists(Path.of(needed)),
                program + " with Lua is not installed: testbed/proxies/start installs it");
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        proxy = URI.create("http://127.0.0.1:" + port + "/");
        for (File each : EXAMPLES.toFile().listFiles()) {
            String text = Files.readString(each.toPath())
                    .replace("/etc/" + program, directory.toString())
                    .replace("/run/grey", directory.toString())
                    .replace("listen 8000", "listen 127.0.0.1:" + port)
                    .replace("bind :8000", "bind 127.0.0.1:" + port)
                    // If a script selects no pod, the request must still stay on this machine.
                    .replace(
                            "server 0.0.0.1;",
                            "server 127.0.0.1:" + placeholder.getAddress().getPort() + ";")
                    // The examples reload the rules every second. Shorten that to speed up the test.
                    .replace("core.msleep(1000)", "core.msleep(20)")
                    .replace("ngx.timer.every(1,", "ngx.timer.every(0.02,");
            Files.writeString(directory.resolve(each.getName()), text);
        }
        Files.writeString(directory.resolve("rules.json"), """
            {"cart": {"endpoints": [],
              "release": {"stable": ["127.0.0.1:%d"], "canary": ["127.0.0.1:%d"], "share": 0,
                "match": [{"in": "header", "name": "X-Canary", "value": "yes"},
                          {"in": "cookie", "name": "canary", "value": "1"},
                          {"in": "query", "name": "canary", "value": "1"}],
                "users": {"in": "body", "name": "uid", "base": 10, "below": 10}}}}
            """.formatted(
                        stable.getAddress().getPort(), canary.getAddress().getPort()));
    }

    /** Starts the proxy. The command exits once the proxy is listening in the background. */
    private void start(String... command) throws Exception {
        Process started = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("said").toFile())
                .start();
        assertThat(started.waitFor(TestTimeout.MINUTES, TimeUnit.MINUTES)).isTrue();
        assertThat(started.exitValue())
                .as(() -> read(directory.resolve("said")))
                .isZero();
        process = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void eachRequestGetsItsVersion() throws Exception {
        assertThat(servingVersion("", "")).isEqualTo("stable");
        assertThat(servingVersion("", "", "X-Canary", "yes")).isEqualTo("canary");
        assertThat(servingVersion("", "", "X-Canary", "no")).isEqualTo("stable");
        assertThat(servingVersion("", "", "Cookie", "a=b; canary=1")).isEqualTo("canary");
        assertThat(servingVersion("?canary=1", "")).isEqualTo("canary");
        assertThat(chosen(id -> "{\"order\": {\"uid\": 7}, \"uid\": " + id + "}"))
                .isEqualTo(chosen(id -> "order=7&uid=" + id))
                .containsExactlyElementsOf(
                        LongStream.range(FIRST_USER, FIRST_USER + 10).boxed().toList());
        assertThat(servingVersion("", "{\"uid\": 100, \"more\": \"" + "x".repeat(30_000) + "\"}"))
                .isEqualTo("stable");
    }

    private void assertUsersStayOnNewVersionAsShareGrows() throws Exception {
        Set<String> before = Set.of();
        for (int percent : new int[] {5, 30}) {
            applyRules(percent);
            Set<String> chosen = new HashSet<>();
            for (int user = 0; user < USERS; user += PIPELINE_DEPTH) {
                chosen.addAll(onTheNewVersion(IntStream.range(user, user + PIPELINE_DEPTH)
                        .mapToObj(ProxyExamplesTest::id)
                        .toList()));
            }
            assertThat(100.0 * chosen.size() / USERS).isCloseTo(percent, within(0.5));
            assertThat(chosen).containsAll(before);
            before = chosen;
        }
        // The whole header value is hashed. If the value contains a comma, the part before the comma counts too.
        assertThat(Stream.of("Lin, Mei", "Lin, Tom", "Rossi, Mei", "Rossi, Tom", "Ito, Mei", "Ito, Tom")
                        .filter(id -> servingVersion("", "", "X-User", id).equals("canary")))
                .containsExactly("Lin, Tom", "Rossi, Tom", "Ito, Mei");
    }

    private static String id(int user) {
        return FIRST_NAMES.get(user % 10) + "." + LAST_NAMES.get(user / 10 % 10) + user / 100 + "@mail.test.example";
    }

    /**
     * Sends all requests before reading the first response. Sending them one by one would waste most of the time on
     * waiting.
     */
    private List<String> onTheNewVersion(List<String> ids) throws IOException {
        try (Socket connection = new Socket(proxy.getHost(), proxy.getPort())) {
            String requests = ids.stream()
                    .map(id -> "POST / HTTP/1.1\r\nHost: cart\r\nContent-Length: 0\r\nX-User: " + id + "\r\n\r\n")
                    .collect(Collectors.joining());
            connection.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            BufferedReader answers =
                    new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
            List<String> chosen = new ArrayList<>();
            for (String id : ids) {
                List<String> answer = Stream.generate(() -> line(answers))
                        .takeWhile(line -> !line.isEmpty())
                        .map(line -> line.toLowerCase(Locale.ROOT))
                        .toList();
                assertThat(answer).first(InstanceOfAssertFactories.STRING).startsWith("http/1.1 200 ");
                assertThat(answer).contains("content-length: 0").containsAnyOf("version: stable", "version: canary");
                if (answer.contains("version: canary")) {
                    chosen.add(id);
                }
            }
            return chosen;
        }
    }

    private static String line(BufferedReader answers) {
        try {
            return Objects.requireNonNull(answers.readLine(), "the proxy closes the connection");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the rules as a release does, and returns when the proxy has applied them. */
    private void applyRules(int percent) throws IOException {
        TrafficPolicy policy = new TrafficPolicy(
                true,
                List.of(),
                List.of(),
                List.of("header X-Rules: " + percent),
                "header X-User",
                false,
                true,
                List.of(percent),
                0,
                false,
                "",
                "");
        ConfigMap map = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("edge-rules")
                .withNamespace("shop")
                .endMetadata()
                .addToData(ProxyRules.KEY, "{\"cart\": {\"endpoints\": [\"cart:80\"]}}")
                .build();
        String rules = new ProxyRules()
                .read(map, new VersionNames("x7f2", Set.of("cart")))
                .divided(Division.of(0, policy, 1))
                .orElseThrow()
                .getData()
                .get(ProxyRules.KEY);
        Files.writeString(
                directory.resolve("rules.json"),
                rules.replace("cart-stable-x7f2:80", address(stable)).replace("cart-canary-x7f2:80", address(canary)));
        while (!servingVersion("", "", "X-Rules", String.valueOf(percent)).equals("canary")) {
            Thread.onSpinWait();
        }
    }

    private static String address(HttpServer pod) {
        return "127.0.0.1:" + pod.getAddress().getPort();
    }

    /** Tries 100 users, and returns those who are routed to the new version. */
    private List<Long> chosen(LongFunction<String> body) {
        return LongStream.range(FIRST_USER, FIRST_USER + 100)
                .filter(id -> servingVersion("", body.apply(id)).equals("canary"))
                .boxed()
                .toList();
    }

    private String servingVersion(String query, String body, String... headers) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(proxy.resolve("/" + query)).POST(HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(TestTimeout.MINUTES, TimeUnit.MINUTES)
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.headers().firstValue("Version").orElseThrow();
    }
}
