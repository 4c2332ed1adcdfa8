package io.jenkins.plugins.greyrelease.release.fleet;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseBeginning;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.template.ConfigReferences;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Publishes the events "cluster started" and "batch started".
 *
 * <p>Confined to the release's executor.
 */
final class ClusterTurns {
    private final ReleaseSpec spec;
    private final EventPublisher publisher;
    private final String by;
    private final Set<String> started = new TreeSet<>();

    /**
     * @param places the clusters; "cluster started" is not repeated for those in which the release had already started
     */
    ClusterTurns(ReleaseSpec spec, RunningRelease.Parts parts, Collection<RolloutContext> places) {
        this.spec = spec;
        this.publisher = parts.publisher();
        this.by = parts.hooks().by();
        places.stream()
                .filter(RolloutContext::hasBegun)
                .map(RolloutContext::name)
                .forEach(started::add);
    }

    /** Publishes the start events that this goal implies. Call before the cluster is given the goal. */
    void tell(ClusterRollout rollout, RolloutGoal goal, FleetState state, boolean reverts) {
        String cluster = rollout.place().name();
        RolloutProgress standing = state.standing(cluster);
        if ((goal instanceof RolloutGoal.Grow || goal instanceof RolloutGoal.Promote) && started.add(cluster)) {
            String what = standing.desired() + " pods, " + rollout.place().brings(spec.change());
            String plan = PlanBinding.label(state.plan().hash());
            publisher.begins(cluster, "its turn: " + what + ", plan " + plan, beginning(rollout.place(), state, plan));
        }
        if (goal instanceof RolloutGoal.Grow grow && !reverts) {
            boolean begins = !(rollout.goal() instanceof RolloutGoal.Grow before) || before.batch() != grow.batch();
            if (begins && standing.reached() < grow.batch()) {
                publisher.say(
                        Kind.BATCH_STARTED,
                        cluster,
                        grow.batch(),
                        Message.of(
                                "release.batch-started",
                                "batch {0}: canary to {1} of {2} pods",
                                grow.batch(),
                                grow.canary(),
                                standing.desired()));
            }
        }
    }

    private ReleaseBeginning beginning(RolloutContext place, FleetState state, String plan) {
        int batches = state.plan().wavesOf(place.name()).stream()
                .mapToInt(Wave::batches)
                .max()
                .orElse(0);
        return new ReleaseBeginning(
                by,
                place.old().map(PodImages::of).orElse(List.of()),
                place.fresh().map(PodImages::of).orElse(List.of()),
                plan,
                state.standing(place.name()).desired(),
                batches,
                spec.batches().sizes().stream().map(Object::toString).toList(),
                spec.change() instanceof Change.Earlier,
                String.join(", ", config(place.fresh(), place.old())),
                place.old().map(TemplateHash::of).orElse(""),
                place.fresh().map(TemplateHash::of).orElse(""));
    }

    /** The ConfigMaps with released configuration that only the new version reads. */
    private List<String> config(Optional<PodTemplateSpec> fresh, Optional<PodTemplateSpec> old) {
        Set<String> before = old.map(ConfigReferences::names).orElse(Set.of());
        return fresh.map(ConfigReferences::names).orElse(Set.of()).stream()
                .filter(name -> Configuration.isReleased(spec.app(), name) && !before.contains(name))
                .toList();
    }
}
