package io.jenkins.plugins.greyrelease.release;

import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.List;
import java.util.Locale;

/**
 * How a release ended.
 *
 * @param release its id; empty if preflight refused
 * @param outcome of the whole
 * @param image what was released, as resolved
 * @param planHash the plan's hash
 * @param clusters how each cluster ended, in the release's order
 * @param message why it is not simply released; empty otherwise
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

    /** The same result for a release that a newer one superseded. */
    public ReleaseResult superseded() {
        return new ReleaseResult(
                release,
                Outcome.SUPERSEDED,
                image,
                planHash,
                clusters,
                Message.of("release.superseded", "a newer release took over"));
    }

    /** The end of the whole. */
    public enum Outcome {
        /** Every cluster runs the new version. */
        RELEASED,
        /** {@code continue} left some clusters on the old version. */
        PARTLY,
        /** Every cluster that was changed runs the old version again. */
        ROLLED_BACK,
        /** A newer release took over. */
        SUPERSEDED,
        /** Preflight refused; nothing was changed. */
        REFUSED,
        /** This process stopped driving it before it had ended; run it again to go on. */
        OPEN;

        /** As the record has it, such as {@code rolled-back}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The end in one cluster. */
    public enum Ended {
        NEW,
        OLD,
        UNTOUCHED,
        PAUSED,
        UNREACHABLE
    }

    /**
     * One cluster.
     *
     * @param cluster name
     * @param ended how it ended there
     * @param pods serving the version it ended on
     * @param reason in words; empty if there is nothing to say
     */
    public record ClusterResult(String cluster, Ended ended, int pods, String reason) {
        /** The reason for a cluster that the release did not have to change. */
        public static final String RAN_ALREADY = "the new version ran already";
    }
}
