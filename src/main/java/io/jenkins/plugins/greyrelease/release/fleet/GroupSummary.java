package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.release.ImageChange;
import io.jenkins.plugins.greyrelease.release.ReleaseDiff;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigChanges;
import io.jenkins.plugins.greyrelease.release.preflight.ImageChanges;
import io.jenkins.plugins.greyrelease.release.preflight.OverloadCheck;
import io.jenkins.plugins.greyrelease.release.preflight.TemplateChanges;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes the changes of all members of a release group, for approvers. Each line names its member. Thread-safe.
 *
 * @param config the changed lines of each member's configuration, by app
 */
record GroupSummary(List<GroupMemberRelease> members, Map<String, CompletableFuture<List<String>>> config) {

    static final GroupSummary NONE = of(List.of());

    static GroupSummary of(List<GroupMemberRelease> members) {
        return new GroupSummary(
                members,
                members.stream()
                        .collect(Collectors.toMap(
                                GroupMemberRelease::app,
                                each -> ConfigChanges.of(
                                        each.spec(), each.release().contexts()))));
    }

    List<String> lines(Function<GroupMemberRelease, List<String>> ofMember) {
        return members.stream()
                .flatMap(each -> ofMember.apply(each).stream().map(line -> each.app() + ": " + line))
                .toList();
    }

    List<Message> changes() {
        return members.stream()
                .flatMap(each -> TemplateChanges.of(each.app(), each.release().contexts()).stream()
                        .map(line -> GroupReports.about(each.app(), line)))
                .toList();
    }

    List<String> configChanges() {
        return lines(each -> config.get(each.app()).getNow(List.of(ReleaseDiff.LOADING)));
    }

    List<String> overloads() {
        return lines(each -> OverloadCheck.warnings(
                each.spec().traffic(), each.tracker().state().plan()));
    }

    Map<String, ImageChange> imagesByCluster() {
        Map<String, ImageChange> all = new LinkedHashMap<>();
        members.forEach(each -> ImageChanges.byCluster(each.release().contexts())
                .forEach((cluster, change) -> all.merge(
                        cluster,
                        change,
                        (first, next) ->
                                new ImageChange(first.from() + ", " + next.from(), first.to() + ", " + next.to()))));
        return all;
    }

    List<ReleaseEvent> soFar() {
        return members.stream()
                .flatMap(each -> each.publisher().soFar().stream().map(event -> GroupEvents.named(each.app(), event)))
                .sorted(Comparator.comparing(ReleaseEvent::at))
                .toList();
    }
}
