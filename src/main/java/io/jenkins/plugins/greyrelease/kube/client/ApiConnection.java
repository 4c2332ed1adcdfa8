package io.jenkins.plugins.greyrelease.kube.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * The connection to one cluster. It sends calls and parses the responses, and {@link ReadLimit} limits concurrent
 * reads. A call is resent only if the server did not process it: with new credentials after a 401, or unchanged after a
 * refused HTTP/2 stream. {@link NoRetryWrites} disables OkHttp's own retries.
 *
 * <p>Thread-safe and non-blocking.
 */
final class ApiConnection implements AutoCloseable {
    private static final int MOST_REFUSED_STREAMS = 6;
    private static final Duration AFTER_REFUSED_STREAM = Duration.ofMillis(10);

    private final Scheduler scheduler;
    private final ApiSessions sessions;
    private final ReadLimit reads;
    private final ApiErrors answers;
    private final ConnectionState reach;
    private final CallLog calls;
    private final ApiTimeouts patience;

    ApiConnection(String cluster, ApiSessions sessions, Scheduler scheduler, ApiTimeouts patience) {
        this.scheduler = scheduler;
        this.patience = patience;
        this.sessions = sessions;
        this.reads = new ReadLimit(scheduler);
        this.answers = new ApiErrors(cluster);
        this.reach = new ConnectionState(cluster);
        this.calls = new CallLog(cluster, scheduler);
    }

    /** Converts a response body. */
    interface Reader<R> {
        /** @throws IOException if it cannot be converted */
        R read(JsonNode answer) throws IOException;
    }

    /** Converts a response, including its headers. */
    interface WholeReader<R> {
        /** @throws IOException if it cannot be converted */
        R read(JsonNode answer, HttpResponse<byte[]> response) throws IOException;
    }

    /** Sends the call; the future fails with a {@link KubeException}. */
    <R> CompletableFuture<R> send(ApiCall call, Reader<R> reader) {
        return sendWhole(call, (answer, response) -> reader.read(answer));
    }

    /** Like {@link #send}, for callers that also need the response headers. */
    <R> CompletableFuture<R> sendWhole(ApiCall call, WholeReader<R> reader) {
        CompletableFuture<R> answer = new CompletableFuture<>();
        Sending<R> sending = new Sending<>(call, reader, answer, true, 0);
        if (call.reads()) {
            reads.submit(() -> begin(sending));
        } else {
            begin(sending);
        }
        return answer;
    }

    ApiTimeouts patience() {
        return patience;
    }

    ApiErrors answers() {
        return answers;
    }

    ConnectionState reach() {
        return reach;
    }

    CallLog calls() {
        return calls;
    }

    ApiSessions sessions() {
        return sessions;
    }

    @Override
    public void close() {
        reach.close();
        sessions.close();
    }

    /**
     * @param again whether the call may be resent with new credentials
     * @param refusedStreams how many times the server has refused the call's stream
     */
    private record Sending<R>(
            ApiCall call, WholeReader<R> reader, CompletableFuture<R> answer, boolean again, int refusedStreams) {
        Sending<R> signedInAgain() {
            return new Sending<>(call, reader, answer, false, refusedStreams);
        }

        Sending<R> streamRefused() {
            return new Sending<>(call, reader, answer, again, refusedStreams + 1);
        }
    }

    private void begin(Sending<?> sending) {
        sessions.get().whenComplete((session, problem) -> {
            if (problem == null) {
                attempt(session, sending);
            } else {
                fail(sending, answers.failure(sending.call(), problem));
            }
        });
    }

    private <R> void attempt(ApiSession session, Sending<R> sending) {
        IntConsumer ended = calls.sent(sending.call());
        CompletableFuture<HttpResponse<byte[]>> response;
        try {
            response = session.clients().send(request(session, sending.call()));
        } catch (RuntimeException e) {
            // the session has just been closed, or its URL is invalid
            fail(sending, answers.failure(sending.call(), e));
            return;
        }
        response.whenComplete((result, failure) -> {
            ended.accept(failure == null ? result.code() : 0);
            if (failure != null
                    && ApiErrors.isRefusedStream(failure)
                    && sending.refusedStreams() < MOST_REFUSED_STREAMS) {
                // back off exponentially; a new connection learns the server's stream limit only after a short delay
                scheduler.after(
                        AFTER_REFUSED_STREAM.multipliedBy(1L << sending.refusedStreams()),
                        () -> begin(sending.streamRefused()));
            } else if (failure != null) {
                fail(sending, answers.failure(sending.call(), session.endpoint(), failure));
            } else if (result.code() == 401 && sending.again()) {
                signInAgain(session, sending, result);
            } else {
                finish(sending, result);
            }
        });
    }

    private HttpRequest request(ApiSession session, ApiCall call) {
        HttpRequest.Builder request =
                session.request(call.path()).timeout(patience.of(call).toMillis(), TimeUnit.MILLISECONDS);
        call.headers().forEach(request::setHeader);
        if (call.body() == null) {
            return request.build();
        }
        return request.method(call.method(), call.contentType(), call.body()).build();
    }

    private <R> void signInAgain(ApiSession session, Sending<R> sending, HttpResponse<byte[]> refusal) {
        sessions.refused(session).whenComplete((renewed, problem) -> {
            if (problem != null) {
                fail(sending, answers.failure(sending.call(), problem));
            } else if (renewed == session) {
                byte[] body = refusal.body() == null ? new byte[0] : refusal.body();
                fail(sending, answers.unauthorized(sending.call(), session.endpoint(), refusal, body));
            } else {
                attempt(renewed, sending.signedInAgain());
            }
        });
    }

    private <R> void finish(Sending<R> sending, HttpResponse<byte[]> response) {
        byte[] body = response.body() == null ? new byte[0] : response.body();
        if (!response.isSuccessful()) {
            KubeException refusal = answers.refusal(sending.call(), response, body);
            // a PodDisruptionBudget also rejects an eviction with 429, which does not indicate throttling
            if (refusal.reason() == KubeException.Reason.TOO_MANY_REQUESTS
                    && !sending.call().evicts()) {
                reads.refused(refusal.retryAfter());
            }
            fail(sending, refusal);
            return;
        }
        reads.answered(response.header(ReadLimit.FAIRNESS) != null);
        R result;
        try {
            result = sending.reader().read(ObjectCodec.parsed(body), response);
        } catch (IOException e) {
            fail(sending, answers.unreadable(sending.call(), response.code(), e));
            return;
        } catch (RuntimeException e) {
            // Jackson's conversions throw unchecked exceptions. The call must still end and free its read slot.
            fail(sending, answers.unreadable(sending.call(), response.code(), new IOException("it does not fit", e)));
            return;
        }
        reach.answered();
        over(sending);
        sending.answer().complete(result);
    }

    private void over(Sending<?> sending) {
        if (sending.call().reads()) {
            reads.ended();
        }
    }

    private void fail(Sending<?> sending, KubeException problem) {
        reach.failed(problem);
        over(sending);
        sending.answer().completeExceptionally(problem);
    }
}
