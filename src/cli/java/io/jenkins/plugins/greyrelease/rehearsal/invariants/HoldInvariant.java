package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedApply;
import io.jenkins.plugins.greyrelease.release.state.FinishStep;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that a version that a deploy tool applies reaches the pods only through batches:
 *
 * <ul>
 *   <li>The tool gives a running Deployment a pod template without pods only while the Deployment is paused.
 *   <li>The release unpauses a held Deployment only if its pod template is the old one or that of its running pods, or
 *       in order to recreate its pods.
 *   <li>The release never scales a held Deployment to zero.
 * </ul>
 */
final class HoldInvariant implements Invariant {

    private final Set<AppView> lifted = new HashSet<>();

    @Override
    public String name() {
        return "hold";
    }

    @Override
    public void changed(AppView app, StoredChange<?> change, Report violations) {
        if (!(change.before() instanceof Deployment before)
                || !(change.after() instanceof Deployment after)
                || !app.isStable(after)
                || before.getSpec().getReplicas() == 0) {
            return;
        }
        boolean isHeld = AppView.label(before, ReleaseLabels.HOLD) != null
                && isPaused(before)
                && AppView.label(after, ReleaseLabels.RECREATING) == null
                && !FinishStep.ROLL.label().equals(AppView.label(after, ReleaseLabels.STEP));
        boolean byRelease = app.byUs() || ManifestWrites.WHO.equals(change.who());
        // If another client lifts the hold, the release can only react.
        if (isHeld && !byRelease && !isPaused(after)) {
            lifted.add(app);
        }
        boolean applies = !lifted.contains(app)
                && SimulatedApply.USER.equals(change.who())
                && !before.getSpec().getTemplate().equals(after.getSpec().getTemplate());
        if ((applies || isHeld && byRelease)
                && !isPaused(after)
                && !runsItsTemplate(app, after)
                && !TemplateHash.of(after.getSpec().getTemplate())
                        .equals(AppView.label(before, ReleaseLabels.ORIGIN))) {
            violations.add(CapacityInvariant.describe(change) + " lets Kubernetes replace the pods without batches");
        }
        if (isHeld && byRelease && after.getSpec().getReplicas() == 0) {
            violations.add(CapacityInvariant.describe(change) + " leaves a paused Deployment without its last old pod");
        }
    }

    private static boolean isPaused(Deployment deployment) {
        return Boolean.TRUE.equals(deployment.getSpec().getPaused());
    }

    private static boolean runsItsTemplate(AppView app, Deployment stable) {
        return app.replicaSets().stream()
                .filter(set -> set.getSpec().getReplicas() > 0 && set.hasOwnerReferenceFor(stable))
                .anyMatch(set -> AppView.withoutHash(set.getSpec().getTemplate())
                        .equals(stable.getSpec().getTemplate()));
    }
}
