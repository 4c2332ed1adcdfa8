package io.jenkins.plugins.greyrelease.release;

import com.fasterxml.jackson.annotation.JsonInclude;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The versions and batches of a release, for each app and cluster. Runs store the outline as JSON, so never rename a
 * component or a constant.
 *
 * @param members the app, or the members of a release group; empty until the preflight checks have passed
 */
public record ReleaseOutline(List<Member> members) {
    public static final ReleaseOutline NONE = new ReleaseOutline(List.of());

    public ReleaseOutline {
        members = List.copyOf(members);
    }

    /**
     * One app.
     *
     * @param stage the stage in a release group, counted from 1; 0 outside a group
     * @param image the new version
     * @param routing describes the rules that select requests regardless of the share; empty without such rules
     */
    public record Member(String app, int stage, String image, String routing, List<Course> courses) {
        public Member {
            courses = List.copyOf(courses);
        }

        private Member after(Member earlier) {
            Map<String, Course> known = new LinkedHashMap<>();
            earlier.courses.forEach(each -> known.put(each.cluster(), each));
            List<Course> merged = courses.stream()
                    .map(each -> each.after(known.getOrDefault(each.cluster(), each)))
                    .toList();
            boolean knowsImage = courses.stream().anyMatch(each -> each.version() != null);
            return new Member(app, stage, knowsImage ? image : earlier.image, routing, merged);
        }
    }

    /**
     * The progress of one app in one cluster.
     *
     * @param version null if the old version is unknown
     * @param share null if unknown
     * @param hold null if the release has no hold or soak
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Course(
            String cluster,
            ClusterPhase phase,
            @CheckForNull ImageChange version,
            @CheckForNull Share share,
            List<Batch> batches,
            @CheckForNull Hold hold) {
        public Course {
            batches = List.copyOf(batches);
        }

        /** Whether the pods of this cluster are being changed. */
        public boolean active() {
            return phase == ClusterPhase.UNDER_WAY || phase == ClusterPhase.GOING_BACK;
        }

        private Course after(Course earlier) {
            // Once the workload has the new template, a process that resumes the release reads it as the old one too.
            boolean knowsOld = version != null && !version.from().equals(version.to());
            ImageChange known = knowsOld || earlier.version == null ? version : earlier.version;
            return batches.isEmpty()
                    ? new Course(cluster, phase, known, share, earlier.batches, earlier.hold)
                    : new Course(cluster, phase, known, share, batches, hold);
        }
    }

    /**
     * The new version's share of requests.
     *
     * @param fraction from 0 to 1
     * @param byPods whether the share is estimated from the ready pods, because no route sets it
     */
    public record Share(double fraction, boolean byPods) {
        /** @param routed the share that routes or a switched Service set; null if neither sets a share */
        public static Share of(ClusterStatus status, @CheckForNull Double routed) {
            int ready = status.oldReady() + status.newReady();
            return switch (status.part()) {
                case NOT_BEGUN, OLD -> new Share(0, false);
                case NEW -> new Share(1, false);
                case UNDER_WAY, GOING_BACK ->
                    routed != null
                            ? new Share(routed, false)
                            : new Share((double) status.newReady() / Math.max(1, ready), true);
            };
        }
    }

    /**
     * @param number counted from 1
     * @param pods the number of new pods after the batch
     * @param desired the app's desired pod count; 0 if unknown
     * @param weight the planned share of requests in tenths of a percent; null if the share follows the pods
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Batch(
            int number, int pods, int desired, @CheckForNull Integer weight, State state) {}

    /**
     * The time between the last check and the removal of the old version.
     *
     * @param end null unless the hold is running
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Hold(Duration length, @CheckForNull Instant end, State state) {}

    /** The state of a batch or a hold. */
    public enum State {
        PENDING,
        RUNNING,
        /** The pods of the batch are ready, and its check has no verdict yet. */
        CHECKING,
        DONE,
        /** The release was promoted before this point. */
        SKIPPED,
        /** The rollback started at this point. */
        STOPPED,
        /** The rollback started before this point. */
        CANCELLED
    }

    /** Derives an outline from a status that an earlier plugin version stored. */
    public static ReleaseOutline of(ReleaseStatus status) {
        List<Course> courses = status.clusters().stream()
                .map(each -> new Course(
                        each.cluster(),
                        each.part(),
                        null,
                        Share.of(each, each.routed()),
                        IntStream.rangeClosed(1, each.batches())
                                .mapToObj(number -> new Batch(number, 0, 0, null, state(each, number)))
                                .toList(),
                        null))
                .toList();
        return status.release().isEmpty()
                ? NONE
                : new ReleaseOutline(List.of(new Member(status.app(), 0, status.image(), "", courses)));
    }

    private static State state(ClusterStatus cluster, int batch) {
        if (batch != cluster.batch()) {
            return batch < cluster.batch() ? State.DONE : State.PENDING;
        }
        return switch (cluster.part()) {
            case NOT_BEGUN -> State.PENDING;
            case UNDER_WAY -> State.RUNNING;
            case NEW -> State.DONE;
            case GOING_BACK, OLD -> State.STOPPED;
        };
    }

    /**
     * Fills in what only an earlier outline knows. After a restart, finished clusters no longer show their
     * old version and their batches.
     */
    public ReleaseOutline after(ReleaseOutline earlier) {
        Map<String, Member> all = new LinkedHashMap<>();
        earlier.members.forEach(each -> all.put(each.app(), each));
        members.forEach(each -> all.merge(each.app(), each, (before, now) -> now.after(before)));
        return new ReleaseOutline(all.values().stream()
                .sorted(Comparator.comparingInt(Member::stage))
                .toList());
    }

    /** Returns the share that routes or a switched Service set in a cluster that is being changed. */
    public Optional<Double> routed(String cluster) {
        return members.stream()
                .flatMap(member -> member.courses().stream())
                .filter(course -> course.cluster().equals(cluster) && course.active())
                .flatMap(course -> Optional.ofNullable(course.share()).stream())
                .filter(share -> !share.byPods())
                .map(Share::fraction)
                .findFirst();
    }
}
