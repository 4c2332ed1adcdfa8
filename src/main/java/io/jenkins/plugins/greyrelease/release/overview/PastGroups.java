package io.jenkins.plugins.greyrelease.release.overview;

import io.jenkins.plugins.greyrelease.release.overview.ClusterProgress.Stage;
import io.jenkins.plugins.greyrelease.release.state.GroupDetails;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Combines the releases of a group's members into one release of an app that has the group's name. */
final class PastGroups {

    private PastGroups() {}

    /** Returns the releases in their order, with each group in the place of its first member. */
    static List<PastRelease> combined(List<PastRelease> releases) {
        Map<Object, List<PastRelease>> groups = new LinkedHashMap<>();
        releases.forEach(each -> groups.computeIfAbsent(
                        each.group()
                                .<Object>map(group -> List.of(each.key().namespace(), group))
                                .orElse(each),
                        same -> new ArrayList<>())
                .add(each));
        return groups.values().stream()
                .map(members -> members.get(0)
                        .group()
                        .map(group -> combined(group, members))
                        .orElse(members.get(0)))
                .toList();
    }

    private static PastRelease combined(GroupDetails group, List<PastRelease> members) {
        PastRelease first = members.get(0);
        List<ReleaseStartDetails> starts =
                members.stream().flatMap(each -> each.startDetails().stream()).toList();
        Map<String, Stage> clusters = new TreeMap<>();
        members.forEach(each -> each.clusters()
                .forEach((cluster, stage) ->
                        clusters.merge(cluster, stage, (one, other) -> one == other ? one : Stage.UNDER_WAY)));
        return new PastRelease(
                group.release(),
                new AppKey(first.key().namespace(), group.layout().name()),
                first.started(),
                first.by(),
                starts.stream()
                        .findFirst()
                        .map(start -> new ReleaseStartDetails(
                                start.by(),
                                starts.stream()
                                        .flatMap(each -> each.from().stream())
                                        .toList(),
                                starts.stream()
                                        .flatMap(each -> each.to().stream())
                                        .toList(),
                                start.plan(),
                                starts.stream()
                                        .mapToInt(ReleaseStartDetails::pods)
                                        .sum(),
                                start.batches(),
                                start.sizes(),
                                start.back(),
                                "",
                                "",
                                "",
                                group.layout().members())),
                clusters,
                members.stream()
                        .flatMap(each -> each.actions().stream())
                        .collect(Collectors.toMap(
                                each -> List.of(each.at().getEpochSecond(), each.text()),
                                each -> each,
                                (one, same) -> one,
                                LinkedHashMap::new))
                        .values()
                        .stream()
                        .sorted(Comparator.comparing(PastRelease.UserAction::at))
                        .toList(),
                members.stream().allMatch(each -> each.end().isPresent()) ? first.end() : Optional.empty(),
                Optional.of(group));
    }
}
