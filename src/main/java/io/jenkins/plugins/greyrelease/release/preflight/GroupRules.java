package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the problems of a release group that no member shows on its own. */
public final class GroupRules {

    private GroupRules() {}

    /** @param members the results of the members' preflight, in order */
    public static List<String> problems(List<ReleaseStart.Result.Open> members) {
        Set<String> problems = new LinkedHashSet<>();
        for (ReleaseStart.Result.Open member : members) {
            for (ReleaseStart.Result.Open other : members) {
                if (other != member) {
                    changedClusters(member).forEach(context -> {
                        sharedWorkload(member, context, other).ifPresent(problems::add);
                        idleEntry(member, context.name(), other).ifPresent(problems::add);
                    });
                }
            }
        }
        return List.copyOf(problems);
    }

    private static Stream<RolloutContext> changedClusters(ReleaseStart.Result.Open member) {
        return member.contexts().values().stream().filter(each -> !each.alreadyReleased());
    }

    private static String app(ReleaseStart.Result.Open member) {
        return member.state().spec().app();
    }

    /** Both members would lock the workload, and so wait for each other. */
    private static Optional<String> sharedWorkload(
            ReleaseStart.Result.Open member, RolloutContext context, ReleaseStart.Result.Open other) {
        Set<String> ofOther = new TreeSet<>(Set.of(other.state().spec().kind().named(app(other))));
        Stream.ofNullable(other.contexts().get(context.name()))
                .flatMap(GroupRules::followers)
                .forEach(ofOther::add);
        return followers(context)
                .filter(ofOther::contains)
                .findFirst()
                .map(
                        workload -> workload + " belongs to both the members "
                                + Stream.of(app(member), app(other)).sorted().collect(Collectors.joining(" and "))
                                + ". Keep only one of them in the group, or remove the workload from the chart or the manifests");
    }

    private static Stream<String> followers(RolloutContext context) {
        return context.journal().stream()
                .flatMap(journal -> journal.followers().stream())
                .map(Follower::named);
    }

    /** Only the canary of the entry gets marked requests, so without it no request would test the other members. */
    private static Optional<String> idleEntry(
            ReleaseStart.Result.Open member, String cluster, ReleaseStart.Result.Open entry) {
        ReleaseSpec spec = member.state().spec();
        boolean isOwnEntry = !spec.traffic().followsLane().isEmpty()
                && spec.memberOf().orElseThrow().stages().stream()
                        .map(stage -> stage.stream().map(GroupLayout::app).toList())
                        .anyMatch(stage ->
                                stage.contains(spec.app()) && stage.get(0).equals(app(entry)));
        boolean hasCanary = changedClusters(entry)
                .anyMatch(each -> each.name().equals(cluster) && each.progress().desired() > 0);
        return isOwnEntry && !hasCanary && member.state().progressOf(cluster).desired() > 0
                ? Optional.of("cluster " + cluster + ": " + app(entry)
                        + " is the entry of the traffic lane, but gets no new pods, so no request would reach the new version of "
                        + spec.app() + ". Put the first changed app on the path of a request first in its stage")
                : Optional.empty();
    }
}
