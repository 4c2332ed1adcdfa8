package io.jenkins.plugins.greyrelease.simulator.serve;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.LogListener;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Streams a container log to the client. */
final class LogFeed extends WatchFeed implements LogListener {
    private final Consumer<LogFeed> forget;
    private boolean begun;

    /** @param writing an executor on which writes may block */
    LogFeed(ServedReply reply, RealTime time, Executor writing, Consumer<LogFeed> forget) {
        super(reply, time, writing);
        this.forget = forget;
    }

    @Override
    void ended() {
        forget.accept(this);
    }

    @Override
    public void opened() {
        begin();
    }

    @Override
    public void line(Instant at, String text) {
        begin();
        write(reply -> reply.text(at + " " + text + "\n"));
    }

    @Override
    public void closed(Optional<KubeException> cause) {
        if (!begun && cause.isPresent()) {
            write(reply -> reply.refuse(cause.get()));
        } else {
            begin();
        }
        end();
    }

    private void begin() {
        if (!begun) {
            begun = true;
            write(ServedReply::begin);
        }
    }
}
