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
 * Follows the releases of a rehearsal: when each cluster began, rolled back and ended, and whether one is paused.
 *
 * <p>Threads: that of the simulation only.
 */
final class ReleaseJournal {
    private final RunRecorder recorder;
    private final List<Entry> running = new ArrayList<>();
    private BatchListener onBatch = (cluster, app, batch) -> {};
    private BiConsumer<Entry, String> onStandstill = (entry, why) -> {};

    ReleaseJournal(RunRecorder recorder) {
        this.recorder = recorder;
    }

    /** Who hears of the start of a batch in a cluster; replaces an earlier one. */
    void onBatch(BatchListener listener) {
        onBatch = listener;
    }

    /** Hears of the start of a batch of an app, {@code namespace/name}. */
    interface BatchListener {
        void started(String cluster, String app, int batch);
    }

    /** Called when a release is paused until a person says how to go on; replaces an earlier listener. */
    void onStandstill(BiConsumer<Entry, String> listener) {
        onStandstill = listener;
    }

    /** The releases that are under way. */
    List<Entry> running() {
        return List.copyOf(running);
    }

    /** One release's times; give it the release's events and, at the end, its result. */
    final class Entry {
        private final ReleaseSpec spec;
        private final Release release;
        private final Map<String, String> had = new TreeMap<>();
        private final ClusterTimes times;
        /** Clusters that are paused; empty text: the whole release is. */
        private final Set<String> standing = new TreeSet<>();

        private int stoodStill;

        private Entry(ReleaseSpec spec, Release release) {
            this.spec = spec;
            this.release = release;
            this.times = new ClusterTimes(spec.clusters());
            spec.clusters().forEach(name -> watch(name).ifPresent(watch -> had.put(name, watch.images())));
        }

        void event(ReleaseEvent event) {
            recorder.event(event);
            times.event(event, recorder.at());
            String where = event.cluster().orElse("");
            switch (event.kind()) {
                case STARTED -> spec.clusters().forEach(name -> watch(name).ifPresent(AppWatch::released));
                case PAUSED -> {
                    standing.add(where);
                    stoodStill++;
                    onStandstill.accept(this, event.text());
                }
                case UNREACHABLE -> standing.add(where);
                case RESUMED, REACHABLE, PROMOTING, ROLLING_BACK -> standing.remove(where);
                case BATCH_STARTED ->
                    times.names(event)
                            .forEach(name -> onBatch.started(name, spec.namespace() + "/" + spec.app(), event.batch()));
                default -> {
                    // nobody waits for the other kinds
                }
            }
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

        /** How often a person was needed by now. */
        int stoodStill() {
            return stoodStill;
        }

        /** Whether the release, or one of its clusters, is paused. */
        boolean standsStill() {
            return !standing.isEmpty();
        }

        /** The release has ended, or this process let go of it. */
        void ended(ReleaseResult result) {
            running.remove(this);
            result.clusters().forEach(each -> recorder.trace().outcome(outcome(each, result)));
        }

        /** Each cluster may have the image from a registry of its own. */
        private String got(ReleaseResult.ClusterResult each, ReleaseResult result) {
            return each.ended() == ReleaseResult.Ended.NEW
                    ? watch(each.cluster()).map(AppWatch::images).orElse(result.image())
                    : result.image();
        }

        private ClusterOutcome outcome(ReleaseResult.ClusterResult each, ReleaseResult result) {
            String name = each.cluster();
            return times.outcome(
                    each,
                    watch(name).map(AppWatch::title).orElse(spec.app()),
                    had.getOrDefault(name, ""),
                    got(each, result),
                    recorder.at());
        }
    }

    Entry begin(ReleaseSpec spec, Release release) {
        Entry entry = new Entry(spec, release);
        running.add(entry);
        return entry;
    }

    /** Whether a release waits for a person or for a cluster that is away. */
    boolean standsStill() {
        return running.stream().anyMatch(Entry::standsStill);
    }

    /** Lets go of every release: what is open stays open. */
    void letGo() {
        running().forEach(entry -> entry.release().detach());
    }
}
