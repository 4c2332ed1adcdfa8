package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategy;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDaemonSet;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Replaces the pods of a DaemonSet by deleting them. No list of nodes is stored. A node that joins, or whose pod dies,
 * gets the new version early, and counts towards the current batch.
 */
final class DaemonSetPods implements PodReplacement {
    /** Limits the concurrent requests to the API server. */
    private static final int MAX_DELETIONS = 50;

    @Override
    public List<Place> places(Input input) {
        return DaemonSetNodes.places(input);
    }

    @Override
    public List<Place> firstBatch(InPlaceView view) {
        return view.included().stream()
                .filter(each -> view.settings().workload().isFirst(each.labels()))
                .toList();
    }

    @Override
    public RolloutAction next(InPlaceView view, List<Place> scope, int wanted) {
        long missing =
                wanted - scope.stream().filter(each -> !each.isOutdated()).count();
        Function<Place, String> group = place -> view.settings()
                .workload()
                .topologyKey()
                .map(place.labels()::get)
                .orElse("");
        List<Place> outdated = scope.stream()
                .filter(each -> each.isOutdated() && !each.isInMaintenance())
                .sorted(Comparator.comparing(group))
                .toList();
        if (missing <= 0 || outdated.isEmpty()) {
            return await(view);
        }
        // Replacing a pod that is not ready makes no further pod unavailable.
        List<Place> broken = outdated.stream().filter(each -> !each.isReady()).toList();
        if (!broken.isEmpty()) {
            return delete(broken.stream().limit(missing), ", which is not ready");
        }
        List<Place> unavailable =
                view.included().stream().filter(each -> !each.isReady()).toList();
        int allowed = Math.max(1, view.settings().surgeLimits().unavailable(view.desired())) - unavailable.size();
        String current = group.apply(outdated.get(0));
        if (allowed <= 0
                || unavailable.stream()
                        .anyMatch(
                                each -> !each.isOutdated() && !group.apply(each).equals(current))) {
            return await(view);
        }
        return view.awaitMinReady()
                .orElseGet(() -> delete(
                        outdated.stream()
                                .filter(each -> group.apply(each).equals(current))
                                .limit(Math.min(missing, allowed)),
                        ""));
    }

    private static RolloutAction await(InPlaceView view) {
        if (!view.lacksOnlyMaintainedNodes()) {
            return view.awaitPods();
        }
        String what = "the maintenance of " + Place.names(view.inMaintenance()) + " to end";
        return view.awaitsMaintenance()
                ? view.await(what)
                : view.edit()
                        .label(ReleaseLabels.AWAITS_MAINTENANCE, "true")
                        .write("suspending the progress deadline of "
                                + view.settings().title() + " to wait for " + what
                                + ". If the maintenance has failed, rerun it or uncordon its nodes");
    }

    private static RolloutAction delete(Stream<Place> places, String remark) {
        return RolloutAction.Together.of(places.limit(MAX_DELETIONS)
                        .map(each -> each.deletion(
                                remark + (remark.isEmpty() ? "" : ",") + " to update node " + each.name()))
                        .toList())
                .orElseThrow();
    }

    /** A chart's Deployments can need the value 0, which would let no pod of a DaemonSet be replaced. */
    @Override
    public String maxUnavailable(ReleaseSpec spec, HasMetadata workload) {
        return spec.limits().maxUnavailable().filter(amount -> !isZero(amount)).orElseGet(() -> Optional.ofNullable(
                        ((DaemonSet) workload).getSpec().getUpdateStrategy())
                .map(DaemonSetUpdateStrategy::getRollingUpdate)
                .map(RollingUpdateDaemonSet::getMaxUnavailable)
                .map(UpdateStrategyHold::text)
                .orElse("1"));
    }

    private static boolean isZero(String amount) {
        return amount.matches("0+%?");
    }

    @Override
    public List<String> check(Input running, ReleaseSpec spec, PodTemplateSpec wanted, Problems problems) {
        String named = Workloads.named(running.workload());
        List<Place> places = places(running);
        List<Place> included = places.stream().filter(each -> !each.isSkipped()).toList();
        List<String> warnings = new ArrayList<>();
        Consumer<String> unlessRollback = spec.isRollback() ? warnings::add : problems::add;
        if (isZero(maxUnavailable(spec, running.workload()))) {
            unlessRollback.accept(named + " has maxUnavailable 0, but a release deletes each old pod before its new pod"
                    + " starts. To accept that gap on one node at a time, set 'maxUnavailable' to 1");
        }
        NodeFit before = DaemonSetNodes.fit(WorkloadFields.template(running.workload()));
        NodeFit after = DaemonSetNodes.fit(wanted);
        long moved = DaemonSetNodes.nodes(running)
                .filter(node -> before.allows(node) != after.allows(node))
                .count();
        if (moved > 0) {
            unlessRollback.accept("the new pod template adds " + named + " to, or removes it from, "
                    + CountText.of(moved, "node") + ". Kubernetes does that at once, without batches. Change the node"
                    + " selector, affinity and tolerations separately");
        }
        checkLabels(named, included, spec.workload(), problems);
        List<Place> maintained = places.stream().filter(Place::isInMaintenance).toList();
        if (!maintained.isEmpty()) {
            warnings.add(named + " has nodes in maintenance (" + Place.names(maintained)
                    + "). They count as unavailable, and the release cannot finish until they are uncordoned");
        }
        List<Place> unready = included.stream()
                .filter(each -> !each.isReady() && !each.isInMaintenance())
                .toList();
        if (!unready.isEmpty()) {
            warnings.add(named + " has no ready pod on " + Place.names(unready)
                    + ". Those nodes are updated first, and the batch fails if their new pods do not become ready");
        }
        if (included.size() < places.size()) {
            warnings.add(named + ": " + Place.skipped(places));
        }
        return warnings;
    }

    private static void checkLabels(String named, List<Place> nodes, WorkloadPolicy policy, Problems problems) {
        if (nodes.isEmpty()) {
            return;
        }
        if (nodes.stream().noneMatch(each -> policy.isFirst(each.labels()))) {
            problems.add("no ready node of " + named + " has the labels " + String.join(", ", policy.firstNodes())
                    + ". Label a node, or correct 'firstNodes'");
        }
        policy.topologyKey()
                .filter(key -> nodes.stream().noneMatch(each -> each.labels().containsKey(key)))
                .ifPresent(key -> problems.add(
                        "no ready node of " + named + " has the label " + key + ". Correct 'topologyKey'"));
    }
}
