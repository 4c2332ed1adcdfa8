package io.jenkins.plugins.greyrelease.simulator.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import io.jenkins.plugins.greyrelease.simulator.registry.SimulatedHttpService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves simulated clusters in real time on one local port, each under its own path.
 *
 * <p>Thread-safe. The simulation runs on the scheduler's threads, and responses are written on this class's own thread
 * pool.
 */
public final class ServedFleet implements AutoCloseable {
    /** The connection limit is high, because all clusters share one server. */
    private static final int MAX_CONNECTIONS = 10_000;

    private static final int STOP_TIMEOUT_SECONDS = 5;
    private static final Pattern LOOPBACK_URL =
            Pattern.compile("http://(?<host>127\\.0\\.0\\.1):(?<port>[1-9]\\d{0,4})(/.*)?");

    private final List<String> names = new ArrayList<>();
    private final List<ApiHandler> handlers = new ArrayList<>();
    private final List<HttpServer> siteServers = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    private final RealTime realTime;
    private final String token;
    private final Consumer<RuntimeException> onError;

    /**
     * Server options.
     *
     * @param port 0 to pick a free port
     * @param token the bearer token that requests must carry
     * @param pace the number of virtual seconds that pass in one real second; must be positive
     */
    public record Options(int port, String token, double pace) {
        @Override
        public String toString() {
            return "port " + port + ", pace " + pace;
        }
    }

    /**
     * Starts the server. While the server is running, the simulation must be accessed only through {@link #run}.
     *
     * @param onError receives exceptions thrown in the simulation
     * @throws IOException if the port is not available
     */
    public ServedFleet(
            List<SimulatedCluster> clusters,
            VirtualTime time,
            Scheduler live,
            Options options,
            Consumer<RuntimeException> onError)
            throws IOException {
        token = options.token();
        this.onError = onError;
        // The JDK reads this property once, when the first HTTP server is created. By default, the server keeps 200
        // idle connections and silently closes the rest, which makes the client's next write fail. A fleet of 40
        // clusters needs more than 200 connections.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxIdleConnections", Integer.toString(MAX_CONNECTIONS));
        server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), options.port()), MAX_CONNECTIONS);
        threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), work -> {
            Thread thread = new Thread(work, "grey-release-serve");
            thread.setDaemon(true);
            return thread;
        });
        // Tasks are rejected only after shutdown, when all connections are already closed.
        threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        server.setExecutor(threads);
        realTime = new RealTime(time, live, options.pace(), onError);
        for (SimulatedCluster cluster : clusters) {
            String root = "/" + cluster.name();
            ApiHandler.Served served = new ApiHandler.Served(
                    realTime,
                    version(cluster),
                    token,
                    threads,
                    cluster.member().spec().testEnvironments());
            names.add(cluster.name());
            serve(new ApiHandler(cluster.port(), root, false, served), root);
            serve(new ApiHandler(cluster.port(), secretPath() + root, true, served), secretPath() + root);
        }
        server.start();
    }

    private static JsonNode version(SimulatedCluster cluster) {
        KubernetesVersion given = cluster.server().kubernetes();
        KubernetesVersion version = given.isInRange() ? given : KubernetesVersion.NEWEST;
        return WireFormat.empty()
                .put("major", "1")
                .put("minor", Integer.toString(version.minor()))
                .put("gitVersion", "v" + version + ".0+grey-simulated");
    }

    private void serve(ApiHandler handler, String root) {
        handlers.add(handler);
        server.createContext(root + "/", handler);
    }

    /**
     * Serves a simulated service at its URL, in addition to the clusters. The service's handler runs in the simulation.
     *
     * @return false if the service cannot be served because its URL does not start with {@code http://127.0.0.1:PORT}
     * @throws IOException if the port is not available
     */
    public boolean serve(SimulatedHttpService site) throws IOException {
        Matcher url = LOOPBACK_URL.matcher(site.url());
        if (!url.matches()) {
            return false;
        }
        HttpServer siteServer =
                HttpServer.create(new InetSocketAddress(url.group("host"), Integer.parseInt(url.group("port"))), 0);
        SimulatedHttpService serial =
                new SimulatedHttpService(site.name(), site.url(), call -> CompletableFuture.supplyAsync(
                                () -> site.handler().apply(call), realTime::run)
                        .exceptionally(failure -> {
                            onError.accept(
                                    new IllegalStateException("the simulated " + site.name() + " failed", failure));
                            return HttpReply.of(500);
                        })
                        .join());
        siteServer.setExecutor(threads);
        siteServer.createContext("/", serial::serve);
        siteServer.start();
        siteServers.add(siteServer);
        return true;
    }

    /**
     * Returns an unguessable path prefix. {@code kubectl} sends no bearer token over plain HTTP, so its requests are
     * authenticated by this prefix instead.
     */
    private String secretPath() {
        return "/" + Hashes.sha256("path " + token).substring(0, 24);
    }

    /** Returns the URL of a cluster's API server. */
    public String url(String cluster) {
        return baseUrl() + "/" + cluster;
    }

    private String baseUrl() {
        InetSocketAddress address = server.getAddress();
        return "http://" + address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    /** Returns a kubeconfig with one context for each cluster, named after the cluster. */
    public String kubeconfig() {
        return KubeconfigText.of(names, cluster -> baseUrl() + secretPath() + "/" + cluster, token);
    }

    /** Runs a task in the simulation at the current virtual time. */
    public void run(Runnable task) {
        realTime.run(task);
    }

    /** Ends all watches, waits briefly for the simulation to stop, and stops the server. */
    @Override
    public void close() {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        realTime.run(() -> handlers.forEach(ApiHandler::close));
        realTime.stop(() -> stopped.complete(null));
        try {
            stopped.get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            onError.accept(new IllegalStateException("the simulation did not stop", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
        siteServers.forEach(each -> each.stop(0));
        threads.shutdown();
    }
}
