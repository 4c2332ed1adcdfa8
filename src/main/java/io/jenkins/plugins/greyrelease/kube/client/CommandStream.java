package io.jenkins.plugins.greyrelease.kube.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Executes a command in a container over a WebSocket. The first byte of each message identifies its channel, and the
 * last channel carries the exit {@code Status}. Servers before 1.30 use the older protocol version, which is identical
 * as long as stdin is not used.
 *
 * <p>Messages arrive one at a time, on the transport's threads.
 */
final class CommandStream implements WebSocket.Listener {
    private static final String PROTOCOLS = "v5.channel.k8s.io, v4.channel.k8s.io";
    private static final int OUTPUT = 1;
    private static final int ERRORS = 2;
    private static final int END = 3;
    private static final int NORMAL_CLOSE = 1000;

    private final ApiConnection line;
    private final PodCommand command;
    private final ApiCall call;
    private final Scheduler scheduler;
    private final CompletableFuture<PodCommand.Result> result = new CompletableFuture<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private boolean cut;
    private WebSocket socket;

    CommandStream(ApiConnection line, PodCommand command, Scheduler scheduler) {
        this.line = line;
        this.command = command;
        this.scheduler = scheduler;
        String words = command.words().stream()
                .map(word -> "&command=" + ApiPaths.encoded(word))
                .collect(Collectors.joining());
        this.call = ApiCall.get(
                "run a command in " + Kind.POD.named(command.pod()) + " in " + command.namespace(),
                ApiPaths.one(Kind.POD, command.namespace(), command.pod()) + "/exec?stdout=true&stderr=true&container="
                        + ApiPaths.encoded(command.container()) + words);
    }

    CompletableFuture<PodCommand.Result> run() {
        Scheduler.Timer timer = scheduler.after(
                command.limit(),
                () -> end(new KubeException(
                        line.answers().cluster(),
                        call.doing(),
                        Reason.TIMEOUT,
                        0,
                        "it took longer than " + command.limit().toSeconds() + " s, and may still run there")));
        result.whenComplete((done, failure) -> {
            timer.cancel();
            close();
        });
        line.sessions().get().whenComplete((session, problem) -> {
            if (problem == null) {
                open(session, true);
            } else {
                end(line.answers().failure(call, problem));
            }
        });
        return result;
    }

    /** @param again whether to retry once with new credentials */
    private void open(ApiSession session, boolean again) {
        IntConsumer ended = line.calls().sent(call);
        try {
            WebSocket.Builder request = session.clients()
                    .first()
                    .newWebSocketBuilder()
                    .uri(URI.create(session.endpoint().connection().server() + call.path()))
                    .subprotocol(PROTOCOLS);
            session.endpoint().authorization().ifPresent(value -> request.header("Authorization", value));
            request.buildAsync(this).whenComplete((opened, failure) -> {
                Optional<Integer> refused = refusal(failure);
                ended.accept(failure == null ? 101 : refused.orElse(0));
                if (failure == null) {
                    opened(opened);
                } else if (refused.filter(code -> code == 401).isPresent() && again) {
                    signInAgain(session);
                } else {
                    end(refused.map(this::refused)
                            .orElseGet(() -> line.answers().failure(call, failure)));
                }
            });
        } catch (RuntimeException e) {
            // the session has just been closed, or its URL is invalid
            end(line.answers().failure(call, e));
        }
    }

    private void signInAgain(ApiSession session) {
        line.sessions().refused(session).whenComplete((renewed, problem) -> {
            if (problem != null) {
                end(line.answers().failure(call, problem));
            } else if (renewed == session) {
                end(refused(401));
            } else {
                open(renewed, false);
            }
        });
    }

    private static Optional<Integer> refusal(Throwable failure) {
        return failure != null && Causes.of(failure) instanceof WebSocketHandshakeException handshake
                ? Optional.of(handshake.getResponse().code())
                : Optional.empty();
    }

    /**
     * Derives a message from the status code, because the transport discards the body of a rejected WebSocket
     * handshake.
     */
    private KubeException refused(int code) {
        String words =
                switch (code) {
                    case 401 -> "Unauthorized";
                    case 403 -> "no right to get and create pods/exec";
                    case 404 -> "there is no such pod";
                    case 400 -> "there is no such container, or it does not run";
                    default ->
                        "the server answered " + code + " and opened no WebSocket. A proxy in front of the API server"
                                + " has to pass WebSockets on";
                };
        return line.answers().refusal(call, code, words);
    }

    private void opened(WebSocket opened) {
        line.reach().answered();
        synchronized (this) {
            socket = opened;
        }
        if (result.isDone()) {
            close();
        }
    }

    private void close() {
        WebSocket open;
        synchronized (this) {
            open = socket;
        }
        if (open != null) {
            open.sendClose(NORMAL_CLOSE, null);
        }
    }

    @Override
    public void onMessage(WebSocket from, ByteBuffer message) {
        if (message.hasRemaining()) {
            int channel = message.get();
            if (channel == OUTPUT) {
                keep(output, message);
            } else if (channel == ERRORS) {
                keep(errors, message);
            } else if (channel == END) {
                status(StandardCharsets.UTF_8.decode(message).toString());
            }
        }
        from.request();
    }

    private void keep(ByteArrayOutputStream into, ByteBuffer message) {
        int room = Math.min(command.most() - into.size(), message.remaining());
        cut |= room < message.remaining();
        byte[] bytes = new byte[room];
        message.get(bytes);
        into.writeBytes(bytes);
    }

    private void status(String text) {
        try {
            JsonNode status = ObjectCodec.parsed(text.getBytes(StandardCharsets.UTF_8));
            if (status.path("status").asText().equals("Success")) {
                ended(0);
            } else if (status.path("reason").asText().equals("NonZeroExitCode")) {
                ended(status.path("details")
                        .path("causes")
                        .path(0)
                        .path("message")
                        .asInt(1));
            } else {
                end(line.answers().refusal(call, 500, status.path("message").asText()));
            }
        } catch (IOException e) {
            end(line.answers().unreadable(call, 101, e));
        }
    }

    private void ended(int exitCode) {
        result.complete(new PodCommand.Result(
                exitCode, output.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8), cut));
    }

    @Override
    public void onClose(WebSocket from, int code, String reason) {
        end(line.answers().unreachable(call, "the connection was closed before the command ended; it may still run"));
    }

    @Override
    public void onError(WebSocket from, Throwable failure) {
        end(line.answers().failure(call, failure));
    }

    private void end(KubeException cause) {
        result.completeExceptionally(cause);
    }
}
