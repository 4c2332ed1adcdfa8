package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.rehearsal.trace.ClusterOutcome;
import io.jenkins.plugins.greyrelease.rehearsal.trace.ClusterTimes;
import io.jenkins.plugins.greyrelease.release.Release;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Tracks the releases of a rehearsal. Records when a release started, rolled back and ended in each cluster, and
 * whether the release is paused.
 *
 * <p>Use this class only on the simulation thread.
 */
final class ReleaseJournal {
    private final RunRecorder recorder;
    private final List<Entry> running = new ArrayList<>();
    private BatchListener onBatch = (cluster, app, batch) -> {};
    private BiConsumer<Entry, String> onPause = (entry, reason) -> {};

    ReleaseJournal(RunRecorder recorder) {
        this.recorder = recorder;
    }

    /** Sets the listener for the start of a batch in a cluster, replacing any earlier listener. */
    void onBatch(BatchListener listener) {
        onBatch = listener;
    }

    /** Notified when a batch starts. The app is given as {@code namespace/name}. */
    interface BatchListener {
        void started(String cluster, String app, int batch);
    }

    /** Sets the listener for a pause that needs a user's decision, replacing any earlier listener. */
    void onPause(BiConsumer<Entry, String> listener) {
        onPause = listener;
    }

    /** The releases in progress. */
    List<Entry> running() {
        return List.copyOf(running);
    }

    /** Tracks one release. The caller must forward the release's events and its final result to this entry. */
    final class Entry {
        private final ReleaseSpec spec;
        private final Release release;
        private final Map<String, String> initialImages = new TreeMap<>();
        private final ClusterTimes times;
        /** The names of the paused clusters. An empty name means that the whole release is paused. */
        private final Set<String> pausedClusters = new TreeSet<>();

        private int pauseCount;

        private Entry(ReleaseSpec spec, Release release) {
            this.spec = spec;
            this.release = release;
            this.times = new ClusterTimes(spec);
            spec.clusters().forEach(name -> images(name).ifPresent(images -> initialImages.put(name, images)));
        }

        void event(ReleaseEvent event) {
            recorder.event(event);
            times.event(event, recorder.at());
            String where = event.cluster().orElse("");
            switch (event.kind()) {
                case STARTED ->
                    spec.clusters().forEach(name -> spec.members()
                            .forEach(member -> recorder.watchOf(name, spec.namespace(), member.app())
                                    .ifPresent(AppWatch::onReleaseStarted)));
                case PAUSED -> {
                    pausedClusters.add(where);
                    pauseCount++;
                    onPause.accept(this, event.text());
                }
                case UNREACHABLE -> pausedClusters.add(where);
                case RESUMED, REACHABLE, PROMOTING, ROLLING_BACK -> pausedClusters.remove(where);
                case BATCH_STARTED ->
                    times.names(event)
                            .forEach(name -> onBatch.started(
                                    name,
                                    spec.namespace() + "/"
                                            + (spec.isGroup()
                                                    ? event.message().arg(0).text()
                                                    : spec.app()),
                                    event.batch()));
                default -> {
                    // Other events do not affect the journal.
                }
            }
        }

        private Optional<String> images(String cluster) {
            return spec.members().stream()
                    .flatMap(member -> recorder.watchOf(cluster, spec.namespace(), member.app()).stream())
                    .map(AppWatch::images)
                    .reduce((first, next) -> first + ", " + next);
        }

        private Optional<AppWatch> watch(String cluster) {
            return recorder.watchOf(cluster, spec.namespace(), spec.app());
        }

        ReleaseSpec spec() {
            return spec;
        }

        Release release() {
            return release;
        }

        /** The number of times that the release has paused to wait for a user's decision. */
        int pauseCount() {
            return pauseCount;
        }

        /** Whether the release, or one of its clusters, is paused. */
        boolean isPaused() {
            return !pausedClusters.isEmpty();
        }

        /** Called when the release has ended, or this process has detached from it. */
        void ended(ReleaseResult result) {
            running.remove(this);
            result.clusters().forEach(each -> recorder.trace().outcome(outcome(each, result)));
        }

        /**
         * Returns the images that a cluster runs at the end of the release. The image names can differ between
         * clusters, because each cluster can have its own registry.
         */
        private String finalImages(ReleaseResult.ClusterResult each, ReleaseResult result) {
            return each.ended() == ReleaseResult.Ended.NEW
                    ? images(each.cluster()).orElse(result.image())
                    : result.image();
        }

        private ClusterOutcome outcome(ReleaseResult.ClusterResult each, ReleaseResult result) {
            String name = each.cluster();
            return times.outcome(
                    each,
                    watch(name).map(AppWatch::title).orElse(spec.app()),
                    initialImages.getOrDefault(name, ""),
                    finalImages(each, result),
                    recorder.at());
        }
    }

    Entry start(ReleaseSpec spec, Release release) {
        Entry entry = new Entry(spec, release);
        running.add(entry);
        return entry;
    }

    /** Whether any release is waiting for a user or for an unreachable cluster. */
    boolean isHalted() {
        return running.stream().anyMatch(Entry::isPaused);
    }

    /** Detaches this process from all releases. Unfinished releases are left as they are in the clusters. */
    void detachAll() {
        running().forEach(entry -> entry.release().detach());
    }
}
