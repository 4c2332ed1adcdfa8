package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Locale;

/**
 * The result of a release.
 *
 * @param release the release ID; empty if the preflight checks rejected the release
 * @param image the resolved image
 * @param clusters the result of each cluster, in release order
 * @param message the reason if the outcome is not a plain success; empty otherwise
 */
public record ReleaseResult(
        String release, Outcome outcome, String image, String planHash, List<ClusterResult> clusters, Message message) {

    public ReleaseResult {
        clusters = List.copyOf(clusters);
    }

    /** The message in English. */
    public String reason() {
        return message.text();
    }

    /** Returns a copy marked as superseded by a newer release. */
    public ReleaseResult superseded() {
        return new ReleaseResult(
                release,
                Outcome.SUPERSEDED,
                image,
                planHash,
                clusters,
                Message.of("release.superseded", "replaced by a newer release"));
    }

    /** The overall outcome. */
    public enum Outcome {
        /** Every cluster runs the new version. */
        RELEASED,
        /** Some clusters failed and stayed on the old version. This is allowed by {@code onFailure: continue}. */
        PARTLY,
        /** Every cluster that was changed runs the old version again. */
        ROLLED_BACK,
        /** A newer release took over. */
        SUPERSEDED,
        /** The preflight checks rejected the release; nothing was changed. */
        REFUSED,
        /** The release has not ended, but this process has stopped running it. Run the release again to resume it. */
        OPEN;

        /** Returns the outcome as it is stored in the release record, such as {@code rolled-back}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The final state of one cluster. */
    public enum Ended {
        NEW,
        OLD,
        UNTOUCHED,
        PAUSED,
        UNREACHABLE
    }

    /**
     * The result in one cluster.
     *
     * @param pods the number of pods serving the final version
     * @param reason a human-readable explanation; can be empty
     * @param open whether a user must still run the command that {@code reason} names
     */
    public record ClusterResult(String cluster, Ended ended, int pods, String reason, boolean open) {

        public ClusterResult(String cluster, Ended ended, int pods, String reason) {
            this(cluster, ended, pods, reason, false);
        }

        /** The reason that is reported for a cluster that already ran the new version. */
        public static final String RAN_ALREADY = "the new version was already running";
    }
}
