package io.jenkins.plugins.greyrelease.simulator.serve;

import com.sun.net.httpserver.HttpServer;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import io.jenkins.plugins.greyrelease.simulator.VirtualTime;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpReply;
import io.jenkins.plugins.greyrelease.simulator.registry.HttpSite;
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
 * Simulated clusters behind one port of this machine, each under its own path, in real time.
 *
 * <p>Threads: from any. The simulation runs on the scheduler's; answers are written on threads of this class's own.
 */
public final class ServedFleet implements AutoCloseable {
    /** All clusters share one server. */
    private static final int CONNECTIONS = 10_000;

    private static final int STAND_STILL_SECONDS = 5;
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
     * How to serve.
     *
     * @param port 0 for one that is free
     * @param token that every request must bear
     * @param pace virtual seconds in one of the machine's, more than 0
     */
    public record Options(int port, String token, double pace) {
        @Override
        public String toString() {
            return "port " + port + ", pace " + pace;
        }
    }

    /**
     * Begins to serve. From now on the simulation belongs to this object, until it is closed: see {@link #run}.
     *
     * @param onError hears of mistakes in the simulation
     * @throws IOException if the port cannot be had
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
        // Java reads this once, for its first server. By itself it closes every connection that is idle beside 200
        // others, without a word to the client, whose next write then fails; 40 clusters need more.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxIdleConnections", Integer.toString(CONNECTIONS));
        server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), options.port()), CONNECTIONS);
        threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), work -> {
            Thread thread = new Thread(work, "grey-release-serve");
            thread.setDaemon(true);
            return thread;
        });
        // once it stops, all connections are closed anyhow
        threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        server.setExecutor(threads);
        realTime = new RealTime(time, live, options.pace(), onError);
        var version =
                WireTexts.empty().put("major", "1").put("minor", "34").put("gitVersion", "v1.34.1+grey-simulated");
        for (SimulatedCluster cluster : clusters) {
            String root = "/" + cluster.name();
            ApiHandler.Served served = new ApiHandler.Served(realTime, version, token, threads);
            names.add(cluster.name());
            serve(new ApiHandler(cluster.port(), root, false, served), root);
            serve(new ApiHandler(cluster.port(), secret() + root, true, served), secret() + root);
        }
        server.start();
    }

    private void serve(ApiHandler handler, String root) {
        handlers.add(handler);
        server.createContext(root + "/", handler);
    }

    /**
     * Also serves a simulated service at its URL. Its handler runs in the simulation.
     *
     * @return false, and serves nothing, unless the URL starts with {@code http://127.0.0.1:PORT}
     * @throws IOException if the port is not available
     */
    public boolean serve(HttpSite site) throws IOException {
        Matcher url = LOOPBACK_URL.matcher(site.url());
        if (!url.matches()) {
            return false;
        }
        HttpServer siteServer =
                HttpServer.create(new InetSocketAddress(url.group("host"), Integer.parseInt(url.group("port"))), 0);
        HttpSite serial = new HttpSite(site.name(), site.url(), call -> CompletableFuture.supplyAsync(
                        () -> site.handler().apply(call), realTime::run)
                .exceptionally(failure -> {
                    onError.accept(new IllegalStateException("the simulated " + site.name() + " failed", failure));
                    return HttpReply.of(500);
                })
                .join());
        siteServer.setExecutor(threads);
        siteServer.createContext("/", serial::serve);
        siteServer.start();
        siteServers.add(siteServer);
        return true;
    }

    /** A path that nobody can guess: {@code kubectl} sends no token over plain HTTP. */
    private String secret() {
        return "/" + Hashes.sha256("path " + token).substring(0, 24);
    }

    /** Address of a cluster's API server. */
    public String url(String cluster) {
        return address() + "/" + cluster;
    }

    private String address() {
        InetSocketAddress address = server.getAddress();
        return "http://" + address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    /** A kubeconfig with a context for each cluster, named as it is. */
    public String kubeconfig() {
        return KubeconfigText.of(names, cluster -> address() + secret() + "/" + cluster, token);
    }

    /** Does something to the simulation, at the moment it has come to. */
    public void run(Runnable task) {
        realTime.run(task);
    }

    /** Ends all watches, and the server; waits a moment for the simulation to stand still. */
    @Override
    public void close() {
        CompletableFuture<Void> still = new CompletableFuture<>();
        realTime.run(() -> handlers.forEach(ApiHandler::close));
        realTime.stop(() -> still.complete(null));
        try {
            still.get(STAND_STILL_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException e) {
            onError.accept(new IllegalStateException("the simulation does not stop", e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.stop(0);
        siteServers.forEach(each -> each.stop(0));
        threads.shutdown();
    }
}
