package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.snapshot.DrainReservation;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces the pods of a StatefulSet one at a time, from the highest ordinal down, and only while all others are ready.
 *
 * <p>Each replacement is first announced in {@link ReleaseLabels#REPLACING}, and checked again after that write. A node
 * drain, or the release of another StatefulSet with the same disruption budget, therefore either sees the announcement
 * or is seen by the second check.
 */
final class StatefulSetPods implements PodReplacement {

    @Override
    public List<Place> places(Input input) {
        StatefulSet set = (StatefulSet) input.workload();
        int start = Optional.ofNullable(set.getSpec().getOrdinals())
                .map(StatefulSetOrdinals::getStart)
                .orElse(0);
        int replicas = Workloads.replicas(set);
        Map<String, Pod> active = input.pods().stream()
                .filter(PodState::active)
                .collect(Collectors.toMap(each -> each.getMetadata().getName(), each -> each));
        return IntStream.range(0, replicas)
                .mapToObj(i -> set.getMetadata().getName() + "-" + (start + replicas - 1 - i))
                .map(name -> {
                    Optional<Pod> pod = Optional.ofNullable(active.get(name));
                    return new Place(
                            name, pod, pod.filter(input::isUpdated).isPresent(), Map.of(), Optional.empty(), false);
                })
                .toList();
    }

    /** The partition counts from the first ordinal. */
    private static int index(InPlaceView view, Place place) {
        return view.places().size() - 1 - view.places().indexOf(place);
    }

    @Override
    public RolloutAction next(InPlaceView view, List<Place> scope, int wanted) {
        long updated = scope.stream().filter(Place::isUpdated).count();
        // A broken pod is not serving anyway, and the controller would wait for it forever. It starts pods in
        // ascending order, so the lowest comes first.
        Optional<Place> broken = scope.stream()
                .filter(each -> view.restores() && each.isOutdated() && !each.isReady())
                .reduce((higher, lower) -> lower);
        if (broken.isPresent() && updated + view.terminating() < wanted) {
            return broken.get().deletion(", which is not ready, to restore its version");
        }
        Optional<Place> next = scope.stream().filter(Place::isOutdated).findFirst();
        if (next.isEmpty() || updated >= wanted || !scope.stream().allMatch(Place::isReady) || view.terminating() > 0) {
            return cancel(view).orElseGet(view::awaitPods);
        }
        return hasStarted(view, next.get())
                ? view.await("the StatefulSet controller to replace pod "
                        + next.get().name())
                : replace(view, next.get());
    }

    private static boolean hasStarted(InPlaceView view, Place place) {
        return !UpdateStrategyHold.isOnDelete(view.stable())
                && index(view, place) >= StatefulSetHold.partition(view.stable());
    }

    private RolloutAction replace(InPlaceView view, Place place) {
        Pod pod = place.pod().orElseThrow();
        String app = view.settings().app();
        DisruptionBudgets budgets = new DisruptionBudgets(view.snapshot().related());
        Function<String, RolloutAction> await =
                budget -> view.await(budget + " to allow the disruption of pod " + place.name());
        if (view.claimed() > 0) {
            return cancel(view).orElseGet(() -> view.await("a node drain" + DrainReservation.describe(view)));
        }
        // If two StatefulSets announce a pod at once, the one whose name comes first keeps its turn.
        Optional<String> lost =
                budgets.exhausted(pod, other -> other.getMetadata().getName().compareTo(app) < 0);
        if (lost.isPresent()) {
            return cancel(view).orElseGet(() -> await.apply(lost.get()));
        }
        Optional<String> busy =
                budgets.exhausted(pod, other -> !other.getMetadata().getName().equals(app));
        if (busy.isPresent()) {
            return await.apply(busy.get());
        }
        if (!isAnnounced(view, place)) {
            return view.awaitMinReady().orElseGet(() -> view.edit()
                    .label(ReleaseLabels.REPLACING, pod.getMetadata().getUid())
                    .writeLive("recording on " + view.settings().title() + " that pod " + place.name() + " is next"));
        }
        int index = index(view, place);
        return view.restores()
                ? place.deletion(" to restore its version")
                : view.write(
                        StatefulSetHold.at(view.stable(), index),
                        "lowering the partition of " + view.settings().title() + " to " + index + ", to replace pod "
                                + place.name());
    }

    private static boolean isAnnounced(InPlaceView view, Place place) {
        return place.pod()
                .filter(pod -> pod.getMetadata().getUid().equals(view.stableLabel(ReleaseLabels.REPLACING)))
                .isPresent();
    }

    @Override
    public Optional<RolloutAction> cancel(InPlaceView view) {
        return view.places().stream()
                .filter(each -> isAnnounced(view, each) && (each.isUpdated() || !hasStarted(view, each)))
                .findFirst()
                .map(each -> view.edit()
                        .without(ReleaseLabels.REPLACING)
                        .writeLive("postponing the replacement of pod " + each.name()));
    }

    @Override
    public String maxUnavailable(ReleaseSpec spec, HasMetadata workload) {
        return "1";
    }

    @Override
    public List<String> check(Input running, ReleaseSpec spec, PodTemplateSpec wanted, Problems problems) {
        StatefulSet set = (StatefulSet) running.workload();
        String named = Workloads.named(set);
        List<Place> places = places(running);
        List<Place> unready = places.stream().filter(each -> !each.isReady()).toList();
        if (!spec.isRollback() && !unready.isEmpty()) {
            problems.add(named + " has pods that are not ready (" + Place.names(unready)
                    + "), so replacing another could lose its quorum. Repair those pods, or roll back");
        } else if (!spec.isRollback()
                && !Objects.equals(
                        set.getStatus().getCurrentRevision(), set.getStatus().getUpdateRevision())) {
            // A pod below the partition would come back with the stale currentRevision.
            problems.add(named + " has not completed its last rollout, because its status.currentRevision is still "
                    + set.getStatus().getCurrentRevision() + ". Try again in a moment");
        }
        boolean pauses = spec.failures().onFailure() == OnFailure.PAUSE
                && spec.failures().onAbort() == OnFailure.PAUSE;
        if (!pauses && !spec.workload().allowsDowngrade()) {
            problems.add(named + " would be rolled back automatically, but a downgrade can corrupt its data. Set"
                    + " 'onFailure' and 'onAbort' to 'pause'. If a downgrade is safe, set 'onFailure' to 'rollback'");
        }
        new DisruptionBudgets(running.related())
                .neverAllowing(AppObjects.podLabels(set.getSpec().getTemplate()))
                .filter(budget -> !places.isEmpty())
                .ifPresent(budget -> problems.add(budget + " never allows a pod of " + named
                        + " to be replaced. Let it allow one unavailable pod"));
        return places.size() == 1
                ? List.of(named + " has only one pod, so it is unavailable until its new pod is ready")
                : List.of();
    }
}
