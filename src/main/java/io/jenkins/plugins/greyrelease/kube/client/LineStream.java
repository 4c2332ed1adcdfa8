package io.jenkins.plugins.greyrelease.kube.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * A long-lived HTTP response that streams lines until the server ends it, such as a watch or a log. Over HTTP/2,
 * streams share a connection, and pings detect when it is dead. If the server does not end the stream on time, the
 * client ends it shortly afterwards.
 *
 * <p>The abstract methods are called one at a time, on the transport's threads, or on the scheduler's if the server
 * does not respond.
 */
abstract class LineStream implements Watch {
    /** Ten times the largest object that etcd stores. */
    private static final int LONGEST_LINE = 16 << 20;

    private static final Duration LATE = Duration.ofSeconds(30);

    private final ApiConnection line;
    private final ApiCall call;
    private final Duration length;
    private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
    private Scheduler.Timer noAnswer = () -> {};
    private AsyncBody body;
    private HttpResponse<AsyncBody> answer;
    private Runnable breakOff = () -> {};
    private boolean taken;
    private boolean over;

    /** @param length the stream duration requested from the server */
    LineStream(ApiConnection line, ApiCall call, Duration length) {
        this.line = line;
        this.call = call;
        this.length = length;
    }

    /** Called when the server has accepted the request; lines follow. */
    abstract void opened();

    /**
     * Called with each line, without its newline.
     *
     * @throws IOException if the line is not valid
     */
    abstract void line(byte[] text) throws IOException;

    /**
     * Called when the server has ended the response.
     *
     * @param rest the bytes after the last newline
     */
    abstract void ended(byte[] rest);

    /**
     * Called when the connection broke, the server rejected the request, or {@link #end} was called. No other call
     * follows.
     */
    abstract void failed(KubeException cause);

    final ApiConnection line() {
        return line;
    }

    final ApiCall call() {
        return call;
    }

    /** The exception for an error that a line reports. */
    final KubeException error(JsonNode status) {
        HttpResponse<AsyncBody> in;
        synchronized (this) {
            in = answer;
        }
        return line.answers().error(call, in, status);
    }

    final void open(Scheduler scheduler) {
        line.sessions().get().whenComplete((session, problem) -> {
            if (problem != null) {
                end(line.answers().failure(call, problem));
                return;
            }
            String name = session.streams().next();
            synchronized (this) {
                if (over) {
                    return;
                }
                breakOff = () -> session.streams().breakOff(name);
                noAnswer = scheduler.after(line.patience().reads(), this::noAnswer);
            }
            connect(session, name);
        });
    }

    @Override
    public final void close() {
        synchronized (this) {
            over = true;
            noAnswer.cancel();
        }
        leave();
    }

    private void connect(ApiSession session, String name) {
        HttpRequest request = session.request(call.path())
                .header(OpenStreams.NAME, name)
                .forStreaming()
                .timeout(length.plus(LATE).toMillis(), TimeUnit.MILLISECONDS)
                .build();
        IntConsumer ended = line.calls().sent(call);
        try {
            session.clients().stream(request, this::received).whenComplete((response, failure) -> {
                ended.accept(failure == null ? response.code() : 0);
                answered(session, response, failure);
            });
        } catch (RuntimeException e) {
            // the session has just been closed, or its URL is invalid
            end(line.answers().failure(call, e));
        }
    }

    private void answered(ApiSession session, HttpResponse<AsyncBody> response, Throwable failure) {
        if (failure != null) {
            end(line.answers().failure(call, failure));
            return;
        }
        boolean late;
        synchronized (this) {
            noAnswer.cancel();
            late = over;
            answer = response;
            body = response.body();
            taken = response.isSuccessful();
        }
        if (late) {
            leave();
            return;
        }
        if (taken) {
            line.reach().answered();
            opened();
        }
        response.body().done().whenComplete((nothing, broken) -> done(session, response, broken));
        response.body().consume();
    }

    /** Called when the server has ended the response or the connection has broken. */
    private void done(ApiSession session, HttpResponse<AsyncBody> response, Throwable broken) {
        if (taken && broken == null) {
            ended(unfinished.toByteArray());
            return;
        }
        if (taken) {
            end(line.answers().failure(call, broken));
            return;
        }
        KubeException refusal = line.answers().refusal(call, response, unfinished.toByteArray());
        if (response.code() == 401) {
            // refresh the credentials, so that the next stream uses new ones if available
            line.sessions().refused(session).whenComplete((renewed, problem) -> end(refusal));
        } else {
            end(refusal);
        }
    }

    private void noAnswer() {
        boolean waiting;
        synchronized (this) {
            waiting = body == null;
        }
        if (waiting) {
            end(line.answers().unreachable(call, "no answer in time"));
        }
    }

    private void received(List<ByteBuffer> buffers, AsyncBody from) {
        for (ByteBuffer buffer : buffers) {
            while (buffer.hasRemaining()) {
                byte next = buffer.get();
                if (next == '\n' && taken) {
                    byte[] whole = unfinished.toByteArray();
                    unfinished.reset();
                    whole(whole);
                } else if (unfinished.size() < LONGEST_LINE) {
                    unfinished.write(next);
                } else {
                    end(line.answers().unreadable(call, 200, new IOException("a line without end")));
                    return;
                }
            }
        }
        from.consume();
    }

    private void whole(byte[] text) {
        synchronized (this) {
            if (over) {
                return;
            }
        }
        try {
            line(text);
        } catch (IOException e) {
            end(line.answers().unreadable(call, 200, e));
        }
    }

    /** Ends the stream with this cause. */
    final void end(KubeException cause) {
        if (endsNow()) {
            if (!taken) {
                line.reach().failed(cause);
            }
            leave();
            failed(cause);
        }
    }

    /** Marks the stream as ended. Returns false if it had ended before. */
    final boolean endsNow() {
        synchronized (this) {
            if (over) {
                return false;
            }
            over = true;
            noAnswer.cancel();
            return true;
        }
    }

    /** Cancels the HTTP call. If nothing is reading the response, triggers one more read so that it gets closed. */
    private void leave() {
        AsyncBody open;
        Runnable ending;
        synchronized (this) {
            open = body;
            ending = breakOff;
        }
        ending.run();
        if (open != null && !open.done().isDone()) {
            open.consume();
        }
    }
}
