package io.jenkins.plugins.greyrelease.picture;

import io.jenkins.plugins.greyrelease.release.CheckNotes;
import io.jenkins.plugins.greyrelease.release.ForwardingHooks;
import io.jenkins.plugins.greyrelease.release.GateResult;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseHooks;
import io.jenkins.plugins.greyrelease.release.ReleaseOutline;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Records the timeline of a release for the charts. An archive stores the timeline on disk, so that a chart continues
 * after a restart. Thread-safe.
 */
public final class TimelineRecorder {
    /** The delay between a change and the next sample. Changes arrive in bursts, and one sample per burst is enough. */
    private static final Duration DEBOUNCE_DELAY = Duration.ofMillis(500);
    /**
     * The maximum delay before a change is saved. A crash therefore loses only the changes that are more recent than
     * this delay.
     */
    private static final Duration SAVE_DELAY = Duration.ofSeconds(5);

    private final Scheduler scheduler;
    private final Archive archive;
    private ReleaseTimeline recording;
    private volatile Release release;
    private boolean sampleScheduled;
    private boolean saveScheduled;

    /** Stores a timeline. Calls can block on disk I/O. */
    public interface Archive {
        /** Returns the stored timeline, or empty if no timeline is stored or reading fails. */
        Optional<ReleaseTimeline> read();

        /** Replaces the stored timeline. Never fails: a problem with a chart must not fail the release. */
        void write(ReleaseTimeline recording);
    }

    /** Creates a recorder. The archive is not read until the timeline is first used. */
    public TimelineRecorder(Scheduler scheduler, Archive archive) {
        this.scheduler = scheduler;
        this.archive = archive;
    }

    /** Creates a recorder for an in-memory timeline with this start time. */
    public TimelineRecorder(Scheduler scheduler, Instant start) {
        this(scheduler, new Archive() {
            @Override
            public Optional<ReleaseTimeline> read() {
                return Optional.of(ReleaseTimeline.empty(start));
            }

            @Override
            public void write(ReleaseTimeline recording) {
                // Nothing is stored; callers read the timeline from the recorder.
            }
        });
    }

    /** Returns the timeline recorded so far. This call can block while it reads a file. */
    public ReleaseTimeline recording() {
        synchronized (this) {
            load();
            return recording;
        }
    }

    /** The current time, relative to the start of the chart. */
    public Duration now() {
        return recording().at(scheduler.now());
    }

    /**
     * Returns hooks that forward to the given hooks, and that also record each event of the release in the timeline.
     */
    public ReleaseHooks watching(ReleaseHooks hooks) {
        return new ForwardingHooks(hooks) {
            @Override
            public void event(ReleaseEvent event) {
                super.event(event);
                onEvent(event);
            }

            @Override
            public void changed() {
                super.changed();
                scheduleSample();
            }

            @Override
            public CheckNotes notes() {
                return reporting(super.notes());
            }
        };
    }

    private CheckNotes reporting(CheckNotes notes) {
        return new CheckNotes() {
            @Override
            public Optional<String> get(String name) {
                return notes.get(name);
            }

            @Override
            public CompletableFuture<Void> put(String name, String text) {
                return notes.put(name, text);
            }

            @Override
            public void report(GateResult result) {
                change(now -> now.with(result));
            }
        };
    }

    /** Starts recording the given release, and continues until the release ends. */
    public void follow(Release started) {
        release = started;
        started.result().thenRun(() -> {
            recordStatus();
            save();
        });
        scheduleSample();
    }

    private void onEvent(ReleaseEvent event) {
        change(now -> Mark.of(event, now.at(event.at())).map(now::with).orElse(now));
        scheduleSample();
    }

    private void scheduleSample() {
        synchronized (this) {
            if (sampleScheduled) {
                return;
            }
            sampleScheduled = true;
        }
        scheduler.after(DEBOUNCE_DELAY, () -> {
            synchronized (this) {
                sampleScheduled = false;
            }
            recordStatus();
        });
    }

    private void recordStatus() {
        Release watched = release;
        if (watched == null) {
            return;
        }
        ReleaseStatus status = watched.picture();
        // Pods are counted only after the preflight checks have passed.
        boolean counted = !status.release().isEmpty();
        ReleaseOutline outline = watched.outline();
        // A complete diff is kept, because a resumed release can no longer read everything that it has replaced.
        ReleaseDiff diff = counted && recording().diff().incomplete() ? ReleaseDiff.of(watched) : ReleaseDiff.NONE;
        change(now -> counted ? now.with(outline).with(diff).with(status, now.at(scheduler.now())) : now.with(status));
    }

    private void change(UnaryOperator<ReleaseTimeline> update) {
        synchronized (this) {
            load();
            ReleaseTimeline changed = update.apply(recording);
            if (changed == recording) {
                return;
            }
            recording = changed;
            if (saveScheduled) {
                return;
            }
            saveScheduled = true;
        }
        scheduler.after(SAVE_DELAY, this::save);
    }

    private void save() {
        ReleaseTimeline now;
        synchronized (this) {
            saveScheduled = false;
            now = recording;
        }
        if (now != null) {
            archive.write(now);
        }
    }

    private void load() {
        if (recording == null) {
            recording = archive.read().orElseGet(() -> ReleaseTimeline.empty(scheduler.now()));
        }
    }
}
