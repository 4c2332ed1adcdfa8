package io.jenkins.plugins.greyrelease.simulator.registry;

import io.jenkins.plugins.greyrelease.http.InProcessResponse;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.registry.SimulatedNetwork.Speed;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * Delivers a response as Java's HTTP client does: the headers first, then the body in chunks. Delivery is limited by
 * the speed of the link and by the subscriber's demand.
 */
public final class ReceivedBody<T> implements Flow.Subscription {
    private static final int CHUNK_SIZE = 1 << 18;

    private final HttpRequest request;
    private final HttpReply reply;
    private final Scheduler scheduler;
    private final Speed speed;
    private final byte[] body;
    private BodySubscriber<T> receiver;
    private int sent;
    private long demand;
    private boolean delivering;
    private boolean ended;

    /** @param speed the speed of the link */
    public ReceivedBody(HttpRequest request, HttpReply reply, Scheduler scheduler, Speed speed) {
        this.request = request;
        this.reply = reply;
        this.scheduler = scheduler;
        this.speed = speed;
        this.body = request.method().equals("HEAD") ? new byte[0] : reply.body();
    }

    /** Starts the delivery. The future completes with the result of the body subscriber. */
    public void respond(BodyHandler<T> handler, CompletableFuture<HttpResponse<T>> response) {
        InProcessResponse.deliver(
                request,
                reply.status(),
                headers(),
                handler,
                reader -> {
                    receiver = reader;
                    return this;
                },
                response);
    }

    private HttpHeaders headers() {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        reply.headers().forEach((name, value) -> headers.put(name, List.of(value)));
        headers.put("Content-Length", List.of(Integer.toString(reply.body().length)));
        return HttpHeaders.of(headers, (name, value) -> true);
    }

    @Override
    public synchronized void request(long more) {
        demand = Math.max(demand, demand + more);
        next();
    }

    @Override
    public synchronized void cancel() {
        ended = true;
    }

    private void next() {
        if (ended || delivering) {
            return;
        }
        if (sent == body.length) {
            ended = true;
            scheduler.execute(receiver::onComplete);
        } else if (demand > 0) {
            delivering = true;
            int size = Math.min(CHUNK_SIZE, body.length - sent);
            scheduler.after(speed.of(size), () -> deliver(size));
        }
    }

    private void deliver(int size) {
        ByteBuffer chunk;
        synchronized (this) {
            if (ended) {
                return;
            }
            chunk = ByteBuffer.wrap(body, sent, size).asReadOnlyBuffer();
            sent += size;
            demand--;
        }
        receiver.onNext(List.of(chunk));
        synchronized (this) {
            delivering = false;
            next();
        }
    }
}
