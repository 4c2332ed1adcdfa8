package io.jenkins.plugins.greyrelease.failover;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.Asked;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Pods of an app that have moved, or are moving, away from their home cluster, according to the labels in the clusters.
 *
 * @param home the cluster to which the pods belong
 * @param host the cluster in which they run; empty if only the last step of a failback remains
 * @param id the id of the move; empty if the host's record was not read
 * @param missing the number of replicas that the host lacks for its shares
 */
public record OpenMove(AppKey app, String home, String host, String id, int pods, State state, int missing) {

    /** The JSON output uses these names in lower case. */
    public enum State {
        FAILED_OVER,
        /** A move is in progress, or was interrupted. */
        MOVING,
        /** A failback is in progress, or was interrupted. */
        RETURNING,
        /** The home cluster was down during the move, or has been scaled up again since. */
        SOURCE_RUNNING,
        SOURCE_UNREACHABLE
    }

    /** Whether a failover command must run or finish before the clusters reach the intended state. */
    public boolean isUnfinished() {
        return state != State.FAILED_OVER || missing > 0;
    }

    /** Lists the Deployments that failovers have labelled. The future never fails. */
    public static CompletableFuture<Asked<List<Deployment>>> list(Fleet fleet) {
        LabelSelector labelled = new LabelSelectorBuilder()
                .addNewMatchExpression()
                .withKey(MoveLabels.BASELINE)
                .withOperator("Exists")
                .endMatchExpression()
                .build();
        return Asked.all(fleet, member -> Asked.list(member, Kind.DEPLOYMENT, labelled));
    }

    /**
     * Finds the open moves. Performs no I/O.
     *
     * @param deployments by reachable cluster; must include those that failovers have labelled
     */
    public static List<OpenMove> of(Map<String, List<Deployment>> deployments, Set<String> unreachable) {
        Map<AppKey, Map<String, AppSite>> apps = new TreeMap<>();
        deployments.forEach(
                (cluster, all) -> all.forEach(app -> apps.computeIfAbsent(AppKey.of(app), key -> new TreeMap<>())
                        .put(cluster, new AppSite(cluster, app, Optional.empty()))));
        List<OpenMove> moves = new ArrayList<>();
        apps.forEach((app, sites) -> sites.values().forEach(site -> {
            Placement state = site.recorded();
            state.guests().forEach((home, guest) -> {
                State progress = state.claims().containsKey(home)
                        ? State.MOVING
                        : ofHome(home, sites, deployments.keySet(), unreachable);
                int missing = Math.min(guest.pods(), Math.max(0, state.required() - site.desired()));
                moves.add(new OpenMove(app, home, site.cluster(), guest.id(), guest.pods(), progress, missing));
            });
            if (sites.values().stream()
                    .noneMatch(host -> host.recorded().guests().containsKey(site.cluster()))) {
                fromHomeAlone(app, state, sites).ifPresent(moves::add);
            }
        }));
        return moves;
    }

    private static State ofHome(
            String home, Map<String, AppSite> sites, Set<String> reachable, Set<String> unreachable) {
        AppSite site = sites.get(home);
        if (site == null) {
            if (unreachable.contains(home)) {
                return State.SOURCE_UNREACHABLE;
            }
            return reachable.contains(home) ? State.SOURCE_RUNNING : State.FAILED_OVER;
        }
        if (site.recorded().claims().containsKey(home)) {
            return State.RETURNING;
        }
        return site.runningShares().containsKey(home) ? State.SOURCE_RUNNING : State.FAILED_OVER;
    }

    private static Optional<OpenMove> fromHomeAlone(AppKey app, Placement home, Map<String, AppSite> sites) {
        if (home.movedTo().isEmpty()) {
            return Optional.of(new OpenMove(app, home.cluster(), "", "", home.baseline(), State.RETURNING, 0))
                    .filter(move -> home.claims().containsKey(home.cluster()));
        }
        String host = home.movedTo().get();
        int missing = sites.containsKey(host)
                ? Math.max(0, home.baseline() - sites.get(host).desired())
                : 0;
        return Optional.of(new OpenMove(app, home.cluster(), host, "", home.baseline(), State.FAILED_OVER, missing));
    }
}
