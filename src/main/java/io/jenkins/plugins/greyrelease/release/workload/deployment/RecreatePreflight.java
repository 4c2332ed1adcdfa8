package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.RecreateRules;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether a Deployment is released by {@link RecreateDecision}. This class makes no API calls. */
record RecreatePreflight(PreflightObjects objects, ReleaseSpec spec) {

    static boolean hasRecreateStrategy(Deployment deployment) {
        return deployment.getSpec().getStrategy() != null
                && "Recreate".equals(deployment.getSpec().getStrategy().getType());
    }

    /** Returns the limits for a release that has not started. */
    Limits limits(Limits batched) {
        return applies() ? batched.recreating() : batched;
    }

    /** Returns the limits for rolling back a release that has finished. Its arguments can be unknown. */
    Limits limitsAfterRelease(Limits batched) {
        return runsRecreatedVersion() || !reasons().isEmpty() ? batched.recreating() : batched;
    }

    /** The rollback step has no such parameter. It accepts the downtime if an earlier release has accepted it. */
    boolean applies() {
        if (spec.isRollback()) {
            return runsRecreatedVersion()
                    || !reasons().isEmpty() && recreatedRevisions().findAny().isPresent();
        }
        return spec.limits().capacity() == ReleaseSpec.Capacity.RECREATE
                && !reasons().isEmpty();
    }

    List<String> problems() {
        String advice = spec.traffic().setsRoutes()
                ? "blueGreen and 'traffic' need both versions at the same time. " + RecreateRules.ADVICE
                        + ", and without 'traffic'"
                : RecreateRules.ADVICE;
        return applies() && !spec.traffic().setsRoutes()
                ? List.of()
                : reasons().stream()
                        .map(reason -> String.join(". ", reason.text(), advice, reason.alternative()))
                        .toList();
    }

    /**
     * A reason why two versions cannot run at the same time.
     *
     * @param alternative the change that would allow it
     */
    private record Reason(String text, String alternative) {}

    private List<Reason> reasons() {
        Deployment stable = objects.stable();
        String app = Workloads.named(stable);
        String patch = ", and apply it or run: kubectl patch " + app + " -n "
                + stable.getMetadata().getNamespace() + " -p '{\"spec\":{\"strategy\":{\"type\":\"RollingUpdate\"}}}'";
        // The list of Deployments includes the strategy that the new manifests or the new chart specify.
        Stream<Reason> strategy = Stream.concat(Stream.of(stable), objects.deployments().stream())
                .filter(each -> Workloads.named(each).equals(app) && hasRecreateStrategy(each))
                .limit(1)
                .map(each -> new Reason(
                        app + " uses the Recreate strategy, so its old and new version cannot run at the same time",
                        "If both versions can safely run together, set the strategy to RollingUpdate in the manifest"
                                + (hasRecreateStrategy(stable) ? patch : "")));
        Stream<Reason> volumes = objects.claims().stream()
                .filter(RecreatePreflight::isExclusive)
                .map(claim -> new Reason(
                        "PersistentVolumeClaim " + claim.getMetadata().getName() + " of " + app
                                + " has the access modes " + claim.getSpec().getAccessModes()
                                + ", so pods of two versions on different nodes cannot share it",
                        "To release in batches, use a ReadWriteMany volume"));
        return Stream.concat(strategy, volumes).toList();
    }

    private static boolean isExclusive(PersistentVolumeClaim claim) {
        List<String> modes = claim.getSpec().getAccessModes();
        return modes != null && !modes.contains("ReadWriteMany") && !modes.contains("ReadOnlyMany");
    }

    /** If so, the previous version could not run beside this one, even if the release has since removed the reason. */
    private boolean runsRecreatedVersion() {
        return recreatedRevisions()
                .anyMatch(set -> TemplateHash.same(
                        set.getSpec().getTemplate(), objects.stable().getSpec().getTemplate()));
    }

    private Stream<ReplicaSet> recreatedRevisions() {
        return objects.owned().stream()
                .filter(set -> !Workloads.label(set, ReleaseLabels.RECREATED_BY).isEmpty());
    }
}
