package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.rehearsal.deploy.SimulatedApply;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Checks that a release does not overwrite changes that other clients made during the release. The check covers pod
 * templates, the Deployment's paused flag, and the autoscaler's bounds, metrics and behavior.
 *
 * <p>For example, a user changes {@code maxReplicas} from 30 to 50 while the release has paused the autoscaler. If the
 * release later restores the value 30, that is a violation.
 *
 * <p>The following are not checked:
 *
 * <ul>
 *   <li>Replica counts. The release accepts a changed count; see {@link CapacityInvariant}.
 *   <li>Labels and annotations.
 *   <li>Whether the user was notified. The release's own tests cover that.
 *   <li>The paused flag while the release itself pauses the stable Deployment to hand over the canary's ReplicaSet.
 * </ul>
 */
final class ExternalEditsInvariant implements Invariant {
    /** The value that another client wrote last, by cluster, object and field. */
    private final Map<String, Object> externalValues = new TreeMap<>();

    @Override
    public String name() {
        return "not alone";
    }

    @Override
    public void changed(AppView app, StoredChange<?> change, Report violations) {
        if (change.before() == null || change.after() == null || "status".equals(change.verb())) {
            return;
        }
        if (app.byUs() && !AppView.isFrozen(change.before()) && AppView.isFrozen(change.after())) {
            // Pausing the autoscaler does not count as overwriting another client's change, because the release saves
            // the values that it replaces. The write that later restores those values is checked instead.
            return;
        }
        Map<String, Object> before = fields(change.before());
        Map<String, Object> after = fields(change.after());
        String object = app.cluster() + "/" + app.app().namespace() + "/"
                + change.kind().named(change.object().getMetadata().getName()) + " ";
        after.forEach((field, value) -> {
            if (!Objects.equals(before.get(field), value)) {
                checkField(app, change, object, field, value, violations);
            }
        });
    }

    private void checkField(
            AppView app, StoredChange<?> change, String object, String field, Object value, Report violations) {
        boolean released = app.stable()
                .map(each -> AppView.label(each, ReleaseLabels.RELEASE) != null)
                .orElse(false);
        if (SimulatedApply.USER.equals(change.who())) {
            // The deploy tool acts for the release, which is allowed to undo its changes.
            externalValues.remove(object + field);
            return;
        }
        if (!app.byUs()) {
            if (released) {
                externalValues.put(object + field, String.valueOf(value));
            }
            return;
        }
        Object externalValue = externalValues.remove(object + field);
        if (externalValue != null && !externalValue.equals(String.valueOf(value))) {
            violations.add(CapacityInvariant.describe(change) + " overwrites another client's change to the field '"
                    + field + "'");
        }
    }

    private static Map<String, Object> fields(HasMetadata object) {
        Map<String, Object> fields = new TreeMap<>();
        if (object instanceof Deployment deployment) {
            fields.put("template", AppView.withoutHash(deployment.getSpec().getTemplate()));
            if (AppView.label(object, ReleaseLabels.STEP) == null) {
                fields.put("paused", Boolean.TRUE.equals(deployment.getSpec().getPaused()));
            }
        } else if (object instanceof HorizontalPodAutoscaler hpa) {
            fields.put("minReplicas", hpa.getSpec().getMinReplicas());
            fields.put("maxReplicas", hpa.getSpec().getMaxReplicas());
            fields.put("metrics", hpa.getSpec().getMetrics());
            fields.put("behavior", hpa.getSpec().getBehavior());
        }
        return fields;
    }
}
