package io.jenkins.plugins.greyrelease.manifest.dump;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;

/** A program that prints its port and serves requests. With the argument {@code hang}, its handler deadlocks. */
final class SampleServer {
    private SampleServer() {}

    public static void main(String[] args) throws IOException {
        Object stock = new Object();
        Object price = new Object();
        if (args[0].equals("hang")) {
            CompletableFuture<Void> hasStock = new CompletableFuture<>();
            CompletableFuture<Void> hasPrice = new CompletableFuture<>();
            new Thread(() -> lockBoth(stock, hasStock, price, hasPrice), "checkout").start();
            new Thread(() -> lockBoth(price, hasPrice, stock, hasStock), "repricing").start();
            hasStock.join();
        }
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            synchronized (stock) {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            }
        });
        server.start();
        System.out.println("port " + server.getAddress().getPort());
        // End together with the test's process.
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    private static void lockBoth(
            Object first, CompletableFuture<Void> own, Object second, CompletableFuture<Void> other) {
        synchronized (first) {
            own.complete(null);
            other.join();
            synchronized (second) {
                throw new AssertionError("the threads did not deadlock");
            }
        }
    }
}
