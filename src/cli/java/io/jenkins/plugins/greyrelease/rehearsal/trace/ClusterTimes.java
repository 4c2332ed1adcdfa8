package io.jenkins.plugins.greyrelease.rehearsal.trace;

import io.jenkins.plugins.greyrelease.rehearsal.trace.ClusterOutcome.Result;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** When a release began, rolled back and ended in each of its clusters. Not thread-safe. */
public final class ClusterTimes {
    private final List<String> clusters;
    private final Map<String, Duration> began = new TreeMap<>();
    private final Map<String, Duration> back = new TreeMap<>();
    private final Map<String, Duration> ended = new TreeMap<>();

    /** @param clusters those of the release */
    public ClusterTimes(List<String> clusters) {
        this.clusters = List.copyOf(clusters);
    }

    /** Takes the time of an event of the release, if it moves a cluster from one state to another. */
    public void event(ReleaseEvent event, Duration at) {
        List<String> names = names(event);
        switch (event.kind()) {
            case CLUSTER_STARTED, BATCH_STARTED -> names.forEach(name -> began.putIfAbsent(name, at));
            case ROLLING_BACK -> names.forEach(name -> back.putIfAbsent(name, at));
            case ROLLED_BACK, CLUSTER_DONE -> names.forEach(name -> ended.put(name, at));
            default -> {
                // the other kinds move no cluster from one state to another
            }
        }
    }

    /** The clusters that an event is about. */
    public List<String> names(ReleaseEvent event) {
        return event.cluster().map(List::of).orElse(clusters);
    }

    /**
     * Where a cluster ended.
     *
     * @param app as it is called in the trace
     * @param from the image that it had
     * @param to the image that it was to get
     * @param now the end for a cluster whose own end was not told
     */
    public ClusterOutcome outcome(
            ReleaseResult.ClusterResult result, String app, String from, String to, Duration now) {
        String name = result.cluster();
        Duration end = ended.getOrDefault(name, now);
        boolean wentBack = result.ended() == ReleaseResult.Ended.OLD && back.containsKey(name);
        return new ClusterOutcome(
                name,
                app,
                result(result.ended()),
                from,
                to,
                began.containsKey(name) ? end.minus(began.get(name)) : Duration.ZERO,
                wentBack ? end.minus(back.get(name)) : null,
                result.reason());
    }

    private static Result result(ReleaseResult.Ended ended) {
        return switch (ended) {
            case NEW -> Result.RELEASED;
            case OLD -> Result.ROLLED_BACK;
            case UNTOUCHED -> Result.UNCHANGED;
            case PAUSED -> Result.PAUSED;
            case UNREACHABLE -> Result.UNREACHABLE;
        };
    }
}
