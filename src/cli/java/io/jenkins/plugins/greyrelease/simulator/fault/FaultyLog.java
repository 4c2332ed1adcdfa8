package io.jenkins.plugins.greyrelease.simulator.fault;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.LogListener;
import io.jenkins.plugins.greyrelease.kube.Watch;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** A container log stream that can be broken on demand. */
final class FaultyLog implements Watch, LogListener {
    private final Consumer<FaultyLog> onClose;
    private final LogListener listener;
    private Watch delegate = () -> {};
    private boolean closed;

    FaultyLog(Consumer<FaultyLog> onClose, LogListener listener) {
        this.onClose = onClose;
        this.listener = listener;
    }

    void serve(Watch log) {
        delegate = log;
        if (closed) {
            log.close();
        }
    }

    /** Closes the stream with an error. */
    void end(KubeException cause) {
        closed(Optional.of(cause));
    }

    @Override
    public void close() {
        closed = true;
        delegate.close();
        onClose.accept(this);
    }

    @Override
    public void opened() {
        if (!closed) {
            listener.opened();
        }
    }

    @Override
    public void line(Instant at, String text) {
        if (!closed) {
            listener.line(at, text);
        }
    }

    @Override
    public void closed(Optional<KubeException> cause) {
        if (!closed) {
            close();
            listener.closed(cause);
        }
    }
}
