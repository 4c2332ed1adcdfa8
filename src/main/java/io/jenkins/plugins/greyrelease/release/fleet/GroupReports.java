package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.ReleaseResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.ClusterResult;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Ended;
import io.jenkins.plugins.greyrelease.release.ReleaseResult.Outcome;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterPhase;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.ClusterStatus;
import io.jenkins.plugins.greyrelease.release.ReleaseStatus.Phase;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the plans, states and results of the members of a release group into those of one release. */
final class GroupReports {

    private GroupReports() {}

    /** Names the member that a message is about. */
    static Message about(String app, Object message) {
        return Message.of("group.member", "{0}: {1}", app, message);
    }

    /** Returns the plan of each member, under its stage. */
    static String plan(GroupLayout layout, List<GroupMemberRelease> members) {
        List<String> lines = new ArrayList<>(List.of(layout.describe()));
        for (int stage = 0; stage < layout.stages().size(); stage++) {
            for (String name : layout.stages().get(stage)) {
                lines.add("stage " + (stage + 1) + " of " + layout.stages().size() + ", " + name + ": "
                        + members.stream()
                                .filter(each -> each.app().equals(GroupLayout.app(name)))
                                .findFirst()
                                .map(each -> ReleaseReports.plan(
                                                each.tracker().state(),
                                                each.rollouts().values())
                                        .stripTrailing())
                                .orElse("nothing to release"));
            }
        }
        return String.join("\n", lines);
    }

    /** @param members the status of each member, in order; at least one */
    static ReleaseStatus status(GroupRelease.Identity group, List<ReleaseStatus> members) {
        List<ReleaseStatus> active = members.stream()
                .filter(each -> each.clusters().stream().anyMatch(GroupReports::isActive))
                .toList();
        ReleaseStatus first = members.get(0);
        Message message = first.course() == Phase.FORWARD && !active.isEmpty()
                ? Message.list(active.stream()
                        .map(each -> about(each.app(), each.message()))
                        .toList())
                : first.message();
        return new ReleaseStatus(
                group.release(),
                group.layout().name(),
                first.namespace(),
                members.stream().map(ReleaseStatus::image).collect(Collectors.joining(", ")),
                first.course(),
                message.text(),
                group.clusters().stream()
                        .flatMap(cluster -> cluster(cluster, members).stream())
                        .toList(),
                message);
    }

    private static boolean isActive(ClusterStatus cluster) {
        return cluster.paused()
                || cluster.part() == ClusterPhase.UNDER_WAY
                || cluster.part() == ClusterPhase.GOING_BACK;
    }

    private static Optional<ClusterStatus> cluster(String cluster, List<ReleaseStatus> members) {
        Map<String, ClusterStatus> own = new LinkedHashMap<>();
        members.forEach(member -> member.clusters().stream()
                .filter(each -> each.cluster().equals(cluster))
                .forEach(each -> own.put(member.app(), each)));
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Collection<ClusterStatus> all = own.values();
        ClusterStatus current = all.stream()
                .filter(GroupReports::isActive)
                .findFirst()
                .orElseGet(() -> all.stream()
                        .max(Comparator.comparingInt(ClusterStatus::batch))
                        .orElseThrow());
        Set<ClusterPhase> phases = all.stream().map(ClusterStatus::part).collect(Collectors.toSet());
        boolean isBack = phases.contains(ClusterPhase.GOING_BACK) || phases.contains(ClusterPhase.OLD);
        ClusterPhase mixed = isBack ? ClusterPhase.GOING_BACK : ClusterPhase.UNDER_WAY;
        Message message = byMessage(own);
        return Optional.of(new ClusterStatus(
                cluster,
                current.batch(),
                current.batches(),
                all.stream().mapToInt(ClusterStatus::desired).sum(),
                all.stream().mapToInt(ClusterStatus::oldPods).sum(),
                all.stream().mapToInt(ClusterStatus::oldReady).sum(),
                all.stream().mapToInt(ClusterStatus::newPods).sum(),
                all.stream().mapToInt(ClusterStatus::newReady).sum(),
                phases.size() == 1
                        ? current.part()
                        : isBack && !phases.contains(ClusterPhase.GOING_BACK) ? ClusterPhase.OLD : mixed,
                message.text(),
                all.stream().anyMatch(ClusterStatus::paused),
                current.routed(),
                message));
    }

    /** Lists the members that are in the same state together. */
    private static Message byMessage(Map<String, ClusterStatus> members) {
        Map<Message, List<String>> apps = new LinkedHashMap<>();
        members.forEach((app, status) -> apps.computeIfAbsent(status.message(), same -> new ArrayList<>())
                .add(app));
        return Message.list(apps.entrySet().stream()
                .map(each -> about(String.join(", ", each.getValue()), each.getKey()))
                .toList());
    }

    /** @param members the result of each member that the group has changed or locked, by app */
    static ReleaseResult result(
            GroupRelease.Identity group, Outcome outcome, Message reason, Map<String, ReleaseResult> members) {
        return new ReleaseResult(
                group.release(),
                outcome,
                members.values().stream().map(ReleaseResult::image).collect(Collectors.joining(", ")),
                group.planHash(),
                group.clusters().stream()
                        .map(cluster -> clusterResult(cluster, outcome, members))
                        .toList(),
                reason);
    }

    private static ClusterResult clusterResult(String cluster, Outcome outcome, Map<String, ReleaseResult> members) {
        Map<String, ClusterResult> own = new LinkedHashMap<>();
        members.forEach((app, result) -> result.clusters().stream()
                .filter(each -> each.cluster().equals(cluster) && !each.reason().equals(ClusterResult.RAN_ALREADY))
                .forEach(each -> own.put(app, each)));
        if (own.isEmpty()) {
            return outcome == Outcome.RELEASED
                    ? new ClusterResult(cluster, Ended.NEW, 0, ClusterResult.RAN_ALREADY)
                    : new ClusterResult(cluster, Ended.UNTOUCHED, 0, "");
        }
        Set<Ended> ends = own.values().stream().map(ClusterResult::ended).collect(Collectors.toSet());
        Ended ended = Stream.of(Ended.UNREACHABLE, Ended.PAUSED, Ended.OLD, Ended.NEW)
                .filter(ends::contains)
                .findFirst()
                .orElse(Ended.UNTOUCHED);
        return new ClusterResult(
                cluster,
                outcome == Outcome.REFUSED ? Ended.UNTOUCHED : ended,
                own.values().stream().mapToInt(ClusterResult::pods).sum(),
                own.entrySet().stream()
                        .filter(each -> !each.getValue().reason().isEmpty())
                        .map(each -> each.getKey() + ": " + each.getValue().reason())
                        .collect(Collectors.joining("; ")),
                own.values().stream().anyMatch(ClusterResult::open));
    }
}
