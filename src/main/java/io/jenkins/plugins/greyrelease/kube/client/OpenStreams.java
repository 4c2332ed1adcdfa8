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
 * Cancels answers that are still being read. fabric8 would close an answer on another thread than the one that reads
 * it, which OkHttp does not allow: both threads would use one buffer, and it could return twice to the pool that all
 * connections share. So we cancel the call; its reader then gets an error and closes the answer.
 *
 * <p>A header of the request, which is not sent, gives the name by which to cancel it. Thread-safe.
 */
final class OpenStreams implements Interceptor {
    /** The header. */
    static final String NAME = "Grey-Release-Stream";

    private final Map<String, Call> open = new ConcurrentHashMap<>();
    private final AtomicLong named = new AtomicLong();

    /** A new, unique name. */
    String next() {
        return Long.toString(named.incrementAndGet());
    }

    /**
     * Cancels the answer with this name, if it is open. Call it also after the answer has ended by itself. Does not
     * block.
     */
    void breakOff(String name) {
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
