package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns a release's result into the outcome of a step. */
final class ReleaseOutcomes {
    private ReleaseOutcomes() {}

    /** @param aborted whether the run was stopped. If false, an unsuccessful release counts as a failure */
    static StepOutcome of(ReleaseResult result, boolean aborted) {
        Status status = status(result.outcome(), aborted);
        List<String> unreachable = result.clusters().stream()
                .filter(each -> each.ended() == ReleaseResult.Ended.UNREACHABLE)
                .map(ReleaseResult.ClusterResult::cluster)
                .toList();
        if (status == Status.SUCCESS && !unreachable.isEmpty()) {
            return StepOutcome.partial(
                    "the rollback skipped unreachable clusters: " + String.join(", ", unreachable)
                            + ". The next release of the app will update them",
                    map(result));
        }
        if (status == Status.SUCCESS && result.clusters().stream().anyMatch(ReleaseResult.ClusterResult::open)) {
            return StepOutcome.partial(result.reason(), map(result));
        }
        return new StepOutcome(
                status, result.message(), map(result), status == Status.REFUSED && !unreachable.isEmpty());
    }

    /**
     * Returns the outcome of a rollback step that changed nothing. The returned map has the same keys as the map of any
     * other rollback.
     */
    static StepOutcome unchanged(Status status, String reason) {
        Map<String, Object> map =
                map(new ReleaseResult("", ReleaseResult.Outcome.RELEASED, "", "", List.of(), Message.plain(reason)));
        map.put("outcome", ReleaseRun.UNCHANGED);
        return new StepOutcome(status, reason, map);
    }

    private static Status status(ReleaseResult.Outcome outcome, boolean aborted) {
        return switch (outcome) {
            case RELEASED -> Status.SUCCESS;
            case PARTLY -> Status.UNSTABLE;
            case ROLLED_BACK -> aborted ? Status.ABORTED : Status.FAILURE;
            case SUPERSEDED -> Status.ABORTED;
            case REFUSED -> Status.REFUSED;
            case OPEN -> Status.OPEN;
        };
    }

    private static Map<String, Object> map(ReleaseResult result) {
        List<Map<String, Object>> clusters = new ArrayList<>();
        for (ReleaseResult.ClusterResult each : result.clusters()) {
            Map<String, Object> cluster = new LinkedHashMap<>();
            cluster.put("cluster", each.cluster());
            cluster.put("ended", resultName(each.ended()));
            cluster.put("pods", each.pods());
            cluster.put("reason", each.reason());
            if (each.open()) {
                cluster.put("open", true);
            }
            clusters.add(cluster);
        }
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("release", result.release());
        map.put("outcome", resultName(result.outcome()));
        map.put("image", result.image());
        map.put("plan", result.planHash());
        map.put("reason", result.reason());
        map.put("clusters", clusters);
        return map;
    }

    /** Formats an enum constant as a step returns it, such as {@code rolled-back}. */
    static String resultName(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
