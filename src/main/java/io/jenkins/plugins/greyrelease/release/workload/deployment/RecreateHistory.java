package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives a recreated Deployment the same revision history that a release with a canary leaves. */
record RecreateHistory(DeploymentView view) {

    /** Adds to the write that starts the new version what a rollback will need. */
    DeploymentEdit prepare(DeploymentEdit edit) {
        long earlier = view.newPods().sets().stream()
                .mapToLong(Deployments::revision)
                .max()
                .orElse(0);
        edit.label(ReleaseLabels.RECREATED, Long.toString(earlier));
        // Kubernetes would delete the old ReplicaSet, and with it the only copy of the old template in the cluster.
        return hasLimit(0) ? edit.label(ReleaseLabels.HISTORY_LIMIT, 0).revisionHistoryLimit(1) : edit;
    }

    /** Returns the next write after the release has succeeded. */
    Optional<RolloutAction> keep() {
        List<ReplicaSet> all = Stream.concat(view.oldPods().sets().stream(), view.newPods().sets().stream())
                .toList();
        String release = view.settings().release();
        return writable(view.newPods().sets())
                .filter(set -> !Workloads.label(set, ReleaseLabels.RECREATED_BY).equals(release))
                .findFirst()
                .map(set -> {
                    ReplicaSet marked = set.edit()
                            .editMetadata()
                            .addToLabels(ReleaseLabels.RECREATED_BY, release)
                            .endMetadata()
                            .build();
                    return update(
                            set,
                            LastApplied.note(view.settings().applied(), view.stable(), Deployments.asRevisions(all))
                                    .map(note -> annotated(marked, ReleaseLabels.APPLIED, note))
                                    .orElse(marked),
                            "recording release " + release + " on " + Workloads.named(set));
                })
                .or(this::restoreLimit);
    }

    /** Returns the next write after a rollback. A later rollback step must not choose the rejected version. */
    Optional<RolloutAction> discard() {
        String target = view.stableLabel(ReleaseLabels.TARGET);
        if (view.stableLabel(ReleaseLabels.RECREATED).isEmpty()
                || TemplateHash.matches(target, view.stable().getSpec().getTemplate())) {
            return restoreLimit();
        }
        int earlier = Workloads.number(view.stable(), ReleaseLabels.RECREATED, 0);
        return writable(new Replacement(view).sets(target))
                .filter(set -> Workloads.replicas(set) == 0 && (earlier == 0 || Deployments.revision(set) > earlier))
                .findFirst()
                .map(set -> earlier == 0
                        ? ReplicaSetWrites.delete(set, "its version was rolled back")
                        : update(
                                set,
                                annotated(set, Deployments.REVISION, Integer.toString(earlier)),
                                "moving " + Workloads.named(set) + " back to revision " + earlier))
                .or(this::restoreLimit);
    }

    /** A policy that forbids these writes must not keep the app locked. */
    private Stream<ReplicaSet> writable(List<ReplicaSet> sets) {
        return sets.stream().filter(set -> !view.snapshot().rejected().contains(Workloads.named(set)));
    }

    private Optional<RolloutAction> restoreLimit() {
        if (view.stableLabel(ReleaseLabels.HISTORY_LIMIT).isEmpty()) {
            return Optional.empty();
        }
        DeploymentEdit edit = DeploymentEdit.of(view.stable()).without(ReleaseLabels.HISTORY_LIMIT);
        return Optional.of((hasLimit(1) ? edit.revisionHistoryLimit(0) : edit)
                .writeLive("restoring the revisionHistoryLimit of Deployment "
                        + view.settings().app()));
    }

    private boolean hasLimit(int limit) {
        return Integer.valueOf(limit).equals(view.stable().getSpec().getRevisionHistoryLimit());
    }

    private static ReplicaSet annotated(ReplicaSet set, String key, String value) {
        return set.edit()
                .editMetadata()
                .addToAnnotations(key, value)
                .endMetadata()
                .build();
    }

    private static RolloutAction update(ReplicaSet observed, ReplicaSet wanted, String reason) {
        return new RolloutAction.Update<>(Kind.REPLICA_SET, observed, wanted, reason, true);
    }
}
