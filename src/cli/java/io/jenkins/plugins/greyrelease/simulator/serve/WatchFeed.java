package io.jenkins.plugins.greyrelease.simulator.serve;

import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * A streaming response that stays open until either side ends it. It is written off the simulation thread, so that a
 * slow client delays only itself.
 */
abstract class WatchFeed {
    private final ServedReply reply;
    private final RealTime time;
    private final Executor writing;
    private Watch source = () -> {};
    private boolean over;

    /** @param writing an executor on which writes may block */
    WatchFeed(ServedReply reply, RealTime time, Executor writing) {
        this.reply = reply;
        this.time = time;
        // I/O errors are handled in write().
        this.writing = new SerialExecutor(writing, e -> reply.end());
    }

    /** A write to the response. */
    interface Writing {
        void write(ServedReply reply) throws IOException;
    }

    /** Sets the watch that feeds this response. Must be called on the simulation thread. */
    final void from(Watch newSource) {
        source = newSource;
        if (over) {
            source.close();
        }
    }

    /** Ends the response after a timeout or when the server stops. Must be called on the simulation thread. */
    final void end() {
        if (!over) {
            over = true;
            source.close();
            ended();
            writing.execute(reply::end);
        }
    }

    /** Called once when the response has ended. */
    void ended() {}

    final void write(Writing what) {
        if (over) {
            return;
        }
        writing.execute(() -> {
            try {
                what.write(reply);
            } catch (IOException e) {
                // The client has disconnected.
                time.run(this::end);
            }
        });
    }
}
