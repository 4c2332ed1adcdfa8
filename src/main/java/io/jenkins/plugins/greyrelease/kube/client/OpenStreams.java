package io.jenkins.plugins.greyrelease.kube.client;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import okhttp3.Call;
import okhttp3.Interceptor;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Cancels responses that are still being read. fabric8 would close a response from a thread other than its reader,
 * which OkHttp does not allow. Both threads would use the same buffer, which could then be returned twice to the pool
 * that all connections share. This class cancels the call instead, so that the reader gets an error and closes the
 * response.
 *
 * <p>A request header, removed before sending, carries the name by which to cancel the call. Thread-safe.
 */
final class OpenStreams implements Interceptor {
    /** The header that carries the stream's name. */
    static final String NAME = "Grey-Release-Stream";

    private final Map<String, Call> open = new ConcurrentHashMap<>();
    private final AtomicLong counter = new AtomicLong();

    /** A new, unique name. */
    String next() {
        return Long.toString(counter.incrementAndGet());
    }

    /**
     * Cancels the response with this name, if it is open. Must also be called after the response has ended normally.
     * Does not block.
     */
    void cancel(String name) {
        Call call = open.remove(name);
        if (call != null) {
            call.cancel();
        }
    }

    @Override
    public Response intercept(Chain chain) throws IOException {
        Request request = chain.request();
        String name = request.header(NAME);
        if (name == null) {
            return chain.proceed(request);
        }
        open.put(name, chain.call());
        try {
            return chain.proceed(request.newBuilder().removeHeader(NAME).build());
        } catch (IOException | RuntimeException e) {
            open.remove(name);
            throw e;
        }
    }
}
