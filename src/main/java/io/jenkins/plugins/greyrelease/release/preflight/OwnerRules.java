package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.Map;
import java.util.Optional;

/** Detects a tool or controller that would revert a release. */
public final class OwnerRules {

    private OwnerRules() {}

    public static void check(ReleaseSpec spec, HasMetadata stable, Problems problems) {
        if (!spec.gitopsHandled() && !involvesOwner(spec, stable)) {
            owner(stable, problems);
        }
    }

    /** Whether the release changes the workload through the tool that manages it, or undoes such a release. */
    private static boolean involvesOwner(ReleaseSpec spec, HasMetadata stable) {
        boolean reconciles =
                ManagingTool.of(stable).filter(ManagingTool::reconciles).isPresent();
        return reconciles
                ? spec.commitsToGit()
                : spec.change() instanceof ReleaseSpec.Change.Delegated
                        || spec.isRollback() && AppliedBy.of(stable).isPresent();
    }

    private static void owner(HasMetadata stable, Problems problems) {
        var labels = Optional.ofNullable(stable.getMetadata().getLabels()).orElse(Map.of());
        String tracker = "Helm".equals(labels.get("app.kubernetes.io/managed-by")) ? "Helm" : null;
        Optional.ofNullable(tracker)
                .or(() -> ManagingTool.of(stable).map(ManagingTool::title))
                .ifPresent(owner -> problems.add(Workloads.named(stable) + " is managed by " + owner
                        + ", which would revert the release. Release the version that you want with "
                        + (ManagingTool.of(stable)
                                        .filter(ManagingTool::reconciles)
                                        .isPresent()
                                ? "the commands of 'gitops'"
                                : "'helm'")
                        + ". Alternatively, make the pipeline write the new version to the source that "
                        + owner
                        + " deploys from, and set 'gitops' to 'handled'"));
    }

    /** Returns a warning if the workload is owned by a controller. Otherwise, returns empty. */
    public static Optional<String> controlled(HasMetadata stable) {
        return Workloads.controller(stable.getMetadata())
                .map(owner -> Workloads.named(stable) + " is owned by " + owner.getKind() + "/" + owner.getName()
                        + ", whose controller might restore the old version. That would"
                        + " pause or revert the release. Set the version in " + owner.getKind() + "/" + owner.getName()
                        + " instead, or make the pipeline update that object too and set 'gitops' to 'handled'");
    }
}
