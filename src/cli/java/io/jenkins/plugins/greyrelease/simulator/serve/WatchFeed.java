package io.jenkins.plugins.greyrelease.simulator.serve;

import io.jenkins.plugins.greyrelease.kube.Watch;
import io.jenkins.plugins.greyrelease.runtime.SerialExecutor;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * An answer that goes on until somebody ends it, written apart from the simulation's thread, so that a slow reader
 * holds up only itself.
 */
abstract class WatchFeed {
    private final ServedReply reply;
    private final RealTime time;
    private final Executor writing;
    private Watch source = () -> {};
    private boolean over;

    /** @param writing where writing may block */
    WatchFeed(ServedReply reply, RealTime time, Executor writing) {
        this.reply = reply;
        this.time = time;
        // what fails to be written is handled where it is written
        this.writing = new SerialExecutor(writing, e -> reply.end());
    }

    /** Writes something. */
    interface Writing {
        void write(ServedReply reply) throws IOException;
    }

    /** What feeds it; called in the simulation. */
    final void from(Watch newSource) {
        source = newSource;
        if (over) {
            source.close();
        }
    }

    /** Its time is over, or the server stops; called in the simulation. */
    final void end() {
        if (!over) {
            over = true;
            source.close();
            ended();
            writing.execute(reply::end);
        }
    }

    /** It has ended; told once. */
    void ended() {}

    final void write(Writing what) {
        if (over) {
            return;
        }
        writing.execute(() -> {
            try {
                what.write(reply);
            } catch (IOException e) {
                // whoever read has gone
                time.run(this::end);
            }
        });
    }
}
