package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.release.freeze.WaitLabel;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A release that waits for a freeze, or is rolling back from such a wait. It could keep its lock for days, so a
 * failover rolls it back.
 *
 * @param group the ID of the release group; empty for a single release
 * @param app the app that receives the release's commands. In a release of several workloads, it can differ from the
 *     app that is moved
 * @param cluster a cluster in which the release has locked the app
 */
public record WaitingRelease(String id, String group, AppKey app, String cluster) {

    /**
     * Returns the release that has locked the app in {@code site}, if that release is waiting.
     *
     * @param sites the same app in all known clusters. One label is enough, because clusters are not labelled at once
     */
    static Optional<WaitingRelease> in(AppSite site, Stream<AppSite> sites) {
        String id = Workloads.label(site.deployment(), ReleaseLabels.RELEASE);
        return sites.filter(each -> !id.isEmpty()
                        && id.equals(Workloads.label(each.deployment(), ReleaseLabels.RELEASE))
                        && WaitLabel.isOn(each.deployment()))
                .findFirst()
                .map(each -> of(id, each.deployment(), each.cluster()));
    }

    private static WaitingRelease of(String id, Deployment locked, String cluster) {
        AppKey own = AppKey.of(locked);
        String leader = Workloads.label(locked, ReleaseLabels.LEADER);
        return new WaitingRelease(
                id,
                Workloads.label(locked, ReleaseLabels.GROUP),
                leader.isEmpty() ? own : new AppKey(own.namespace(), leader),
                cluster);
    }

    /** Names everything that a rollback undoes. The result is the same for all members of a group. */
    public String describe() {
        return group.isEmpty() ? "release " + id + " of " + app.describe() : "release group " + group;
    }
}
