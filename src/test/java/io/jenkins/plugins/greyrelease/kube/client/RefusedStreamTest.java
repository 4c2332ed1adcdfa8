package io.jenkins.plugins.greyrelease.kube.client;

import static io.jenkins.plugins.greyrelease.kube.client.ScriptedServer.configMap;
import static io.jenkins.plugins.greyrelease.kube.client.ScriptedServer.failureOf;
import static io.jenkins.plugins.greyrelease.kube.client.ScriptedServer.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.jenkins.plugins.greyrelease.http.SelfSignedCertificates;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WatchListener;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.TestTimeout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import okhttp3.mockwebserver.Dispatcher;
import okhttp3.mockwebserver.MockResponse;
import okhttp3.mockwebserver.MockWebServer;
import okhttp3.mockwebserver.RecordedRequest;
import okhttp3.mockwebserver.SocketPolicy;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests against an API server that refuses HTTP/2 streams. A real server does this when its stream limit is exceeded
 * and while it is closing a connection.
 */
class RefusedStreamTest {
    private static final int REFUSED_STREAM = 7;
    private static final int PROTOCOL_ERROR = 1;
    private static final int INTERNAL_ERROR = 2;
    /**
     * The maximum number of streams per connection, as set in {@code k8s.io/apiserver/pkg/server/secure_serving.go}.
     */
    private static final int SERVER_STREAM_LIMIT = 100;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final LiveScheduler scheduler = new LiveScheduler(1, errors::add);
    private final MockWebServer server = new MockWebServer();
    private KubernetesFleet fleet;

    @BeforeEach
    void serve() throws Exception {
        HeldCertificate own = SelfSignedCertificates.server().build();
        server.useHttps(SelfSignedCertificates.serving(own).getSocketFactory(), false);
        server.start();
        String url = "https://127.0.0.1:" + server.getPort();
        String authority = own.certificatePem();
        fleet = new KubernetesFleet(
                FleetSpec.simulated(List.of("gd9-a")),
                cluster -> new ClusterCredentials.Token(url, Optional.of(authority), "t"),
                scheduler);
    }

    @AfterEach
    void close() throws Exception {
        fleet.close();
        scheduler.close();
        server.shutdown();
        assertThat(errors).isEmpty();
    }

    @Test
    void writeOnRefusedStreamIsRetried() throws InterruptedException {
        refuse(REFUSED_STREAM, 4);
        server.enqueue(new MockResponse().setBody(configMap("one")));

        get(created());

        assertRequests(5);
    }

    @Test
    void repeatedlyRefusedStreamFailsAsUnreachable() throws InterruptedException {
        refuse(REFUSED_STREAM, 7);

        assertThat(failureOf(created()).reason()).isEqualTo(Reason.UNREACHABLE);
        assertRequests(7);
    }

    @ParameterizedTest
    @ValueSource(ints = {PROTOCOL_ERROR, INTERNAL_ERROR})
    void possiblyAppliedWriteIsNotRetried(int code) throws InterruptedException {
        refuse(code, 1);

        assertThat(failureOf(created()).reason()).isEqualTo(Reason.UNREACHABLE);
        assertRequests(1);
    }

    @Test
    void writesAndWatchesTogetherStayBelowTheLimitOfAConnection() throws Exception {
        get(createdAtOnce()); // open a connection first, so that the following calls can reuse it
        CountDownLatch arrived = new CountDownLatch(60 + 50);
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) throws InterruptedException {
                arrived.countDown();
                arrived.await();
                return new MockResponse().setBody(request.getMethod().equals("GET") ? "" : configMap("one"));
            }
        });

        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            calls.add(watched());
        }
        for (int i = 0; i < 50; i++) {
            calls.add(created());
        }
        calls.forEach(ScriptedServer::get);

        assertThat(sequenceNumbers()).hasSize(111).allMatch(place -> place < SERVER_STREAM_LIMIT);
    }

    @Test
    void finishedCallsFreeTheirStreams() throws Exception {
        for (int i = 0; i < SERVER_STREAM_LIMIT; i++) {
            get(createdAtOnce());
            server.enqueue(new MockResponse());
            get(watched());
        }

        assertThat(sequenceNumbers()).endsWith(2 * SERVER_STREAM_LIMIT - 1);
    }

    /** Returns, for each request received so far, the number of earlier requests on the same connection. */
    private List<Integer> sequenceNumbers() throws InterruptedException {
        List<Integer> places = new ArrayList<>();
        while (places.size() < server.getRequestCount()) {
            places.add(server.takeRequest().getSequenceNumber());
        }
        return places;
    }

    private CompletableFuture<ConfigMap> createdAtOnce() {
        server.enqueue(new MockResponse().setBody(configMap("one")));
        return created();
    }

    /** Completes when the watch has ended. */
    private CompletableFuture<Void> watched() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        cluster().watch(Kind.CONFIG_MAP, "shop", Selector.EVERYTHING, "0", new Ended(ended));
        return ended;
    }

    private Cluster cluster() {
        return fleet.fleet().members().get(0).cluster();
    }

    private CompletableFuture<ConfigMap> created() {
        ConfigMap one = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("one")
                .endMetadata()
                .build();
        return cluster().create(Kind.CONFIG_MAP, one, WriteOptions.FOR_REAL);
    }

    /** The server counts a request only after it has reset the stream, so the client can see the reset first. */
    private void assertRequests(int expected) throws InterruptedException {
        for (int i = 0; i < expected; i++) {
            assertThat(server.takeRequest(TestTimeout.MINUTES, TimeUnit.MINUTES))
                    .isNotNull();
        }
        assertThat(server.getRequestCount()).isEqualTo(expected);
    }

    private void refuse(int code, int times) {
        for (int i = 0; i < times; i++) {
            server.enqueue(new MockResponse()
                    .setSocketPolicy(SocketPolicy.RESET_STREAM_AT_START)
                    .setHttp2ErrorCode(code));
        }
    }

    private record Ended(CompletableFuture<Void> ended) implements WatchListener<ConfigMap> {
        @Override
        public void opened() {
            // these tests wait only for the end of the watch
        }

        @Override
        public void event(Type type, ConfigMap object) {
            ended.completeExceptionally(new AssertionError("the server sent no event"));
        }

        @Override
        public void bookmark(String resourceVersion) {
            ended.completeExceptionally(new AssertionError("the server sent no bookmark"));
        }

        @Override
        public void closed(KubeException cause) {
            ended.complete(null);
        }
    }
}
