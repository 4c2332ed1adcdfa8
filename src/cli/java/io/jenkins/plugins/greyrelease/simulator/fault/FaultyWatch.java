package io.jenkins.plugins.greyrelease.simulator.fault;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.kube.WatchListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** A watch that can stall, deliver duplicate events and break. */
final class FaultyWatch<T> implements Watch, WatchListener<T> {

    private final FaultyCluster cluster;
    private final WatchListener<T> listener;
    private final Deque<Runnable> buffered = new ArrayDeque<>();
    private Watch delegate = () -> {};
    private boolean closed;

    FaultyWatch(FaultyCluster cluster, WatchListener<T> listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    void serve(Watch watch) {
        delegate = watch;
        if (closed) {
            watch.close();
        }
    }

    /** Closes the watch with an error. */
    void end(KubeException cause) {
        if (!closed) {
            close();
            listener.closed(cause);
        }
    }

    /** Delivers the buffered events. */
    void release() {
        while (!closed && !buffered.isEmpty()) {
            buffered.removeFirst().run();
        }
    }

    @Override
    public void close() {
        closed = true;
        buffered.clear();
        delegate.close();
        cluster.forget(this);
    }

    @Override
    public void opened() {
        deliver(listener::opened);
    }

    @Override
    public void event(Type type, T object) {
        deliver(() -> listener.event(type, object));
        Duration repeatDelay = cluster.repeat();
        if (repeatDelay != null) {
            cluster.time().after(repeatDelay, () -> deliver(() -> listener.event(type, object)));
        }
    }

    @Override
    public void bookmark(String resourceVersion) {
        deliver(() -> listener.bookmark(resourceVersion));
    }

    @Override
    public void closed(KubeException cause) {
        end(cause);
    }

    private void deliver(Runnable message) {
        if (closed) {
            return;
        }
        if (cluster.watchesStalled()) {
            buffered.addLast(message);
        } else {
            message.run();
        }
    }
}
