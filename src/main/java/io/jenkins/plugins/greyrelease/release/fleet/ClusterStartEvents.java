package io.jenkins.plugins.greyrelease.release.fleet;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.plan.Wave;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.action.RolloutGoal;
import io.jenkins.plugins.greyrelease.release.cluster.ClusterRollout;
import io.jenkins.plugins.greyrelease.release.decide.FleetState;
import io.jenkins.plugins.greyrelease.release.decide.RolloutProgress;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.ReleaseStartDetails;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.template.ConfigReferences;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.CountText;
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
final class ClusterStartEvents {
    private final ReleaseSpec spec;
    private final EventPublisher publisher;
    private final String by;
    private final Set<String> started = new TreeSet<>();

    /**
     * @param contexts the clusters. The "cluster started" event is not repeated for a cluster in which the release had
     *     already started
     */
    ClusterStartEvents(ReleaseSpec spec, RunningRelease.Parts parts, Collection<RolloutContext> contexts) {
        this.spec = spec;
        this.publisher = parts.publisher();
        this.by = parts.hooks().by();
        contexts.stream()
                .filter(RolloutContext::hasStarted)
                .map(RolloutContext::name)
                .forEach(started::add);
    }

    /**
     * Publishes the "cluster started" and "batch started" events that result from giving a cluster a new target state.
     * Call this method before setting that state on the cluster.
     */
    void publishStart(ClusterRollout rollout, RolloutGoal goal, FleetState state, boolean reverts) {
        String cluster = rollout.context().name();
        RolloutProgress progress = state.progressOf(cluster);
        if ((goal instanceof RolloutGoal.Grow || goal instanceof RolloutGoal.Promote) && started.add(cluster)) {
            String description = CountText.of(progress.desired(), "pod") + ", "
                    + PlanBinding.describe(rollout.context().describeChange(spec.change()))
                            .text();
            String plan = PlanBinding.label(state.plan().hash());
            publisher.clusterStarted(
                    cluster,
                    "starting in this cluster: " + description + ", plan " + plan,
                    startDetails(rollout.context(), state, plan));
        }
        if (goal instanceof RolloutGoal.Grow grow && !reverts) {
            boolean starts = !(rollout.goal() instanceof RolloutGoal.Grow before) || before.batch() != grow.batch();
            if (starts && progress.reached() < grow.batch()) {
                publisher.emit(
                        Kind.BATCH_STARTED,
                        cluster,
                        grow.batch(),
                        batchStarted(rollout.context(), grow, progress.desired()));
            }
        }
    }

    private Message batchStarted(RolloutContext context, RolloutGoal.Grow grow, int desired) {
        if (context.limits().surgeLimits().recreates()) {
            return Message.of(
                    "release.batch-recreates",
                    "starting batch {0}: {1} has no canary, and gets all its new pods in the first batch",
                    grow.batch(),
                    spec.app());
        }
        return spec.workload().kind().updatesInPlace()
                ? Message.of(
                        "release.batch-started-in-place",
                        "starting batch {0}: updating {1} of {2} pods",
                        grow.batch(),
                        grow.canary(),
                        desired)
                : Message.of(
                        "release.batch-started",
                        "starting batch {0}: scaling the canary to {1} of {2} pods",
                        grow.batch(),
                        grow.canary(),
                        desired);
    }

    /** Corrects the start details, which were only a prediction if another tool applies the new version. */
    void recordTemplates(RolloutContext context, FleetState state) {
        publisher.correctStart(
                context.name(),
                startDetails(context, state, PlanBinding.label(state.plan().hash())));
    }

    private ReleaseStartDetails startDetails(RolloutContext context, FleetState state, String plan) {
        int batches = state.plan().wavesOf(context.name()).stream()
                .mapToInt(Wave::batches)
                .max()
                .orElse(0);
        return new ReleaseStartDetails(
                by,
                context.oldTemplate().map(PodImages::of).orElse(List.of()),
                context.newTemplate().map(PodImages::of).orElse(List.of()),
                plan,
                state.progressOf(context.name()).desired(),
                batches,
                spec.batches().sizes().stream().map(Object::toString).toList(),
                spec.isRollback(),
                String.join(", ", config(context.newTemplate(), context.oldTemplate())),
                context.oldTemplate().map(TemplateHash::of).orElse(""),
                context.newTemplate().map(TemplateHash::of).orElse(""),
                context.journal().map(ClusterStartEvents::followers).orElse(List.of()));
    }

    private static List<String> followers(Journal journal) {
        return journal.mayReplace().stream().map(Follower::name).toList();
    }

    /**
     * Returns the ConfigMaps that the new pod template references but the old template does not. Only ConfigMaps that
     * were created by a release are included.
     */
    private List<String> config(Optional<PodTemplateSpec> newTemplate, Optional<PodTemplateSpec> oldTemplate) {
        Set<String> before = oldTemplate.map(ConfigReferences::names).orElse(Set.of());
        return newTemplate.map(ConfigReferences::names).orElse(Set.of()).stream()
                .filter(name -> Configuration.isReleased(spec.app(), name) && !before.contains(name))
                .toList();
    }
}
