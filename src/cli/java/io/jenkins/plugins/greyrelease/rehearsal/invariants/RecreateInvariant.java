package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;

/**
 * Checks a Deployment whose pods a release recreates. No pod starts while a pod of another version exists, even one
 * that is terminating, and the release never scales the Deployment while it holds the lock.
 *
 * <p>The pods are not checked after another client has edited the Deployment, because its own strategy then applies.
 */
final class RecreateInvariant implements Invariant {

    @Override
    public String name() {
        return "recreate";
    }

    @Override
    public void changed(AppView app, StoredChange<?> change, Report violations) {
        if (app.stable().filter(AppView::isRecreated).isEmpty()) {
            return;
        }
        if (change.before() == null
                && change.after() instanceof Pod started
                && version(started) != null
                && !app.editedByOthers()) {
            app
                    .api()
                    .list(Kind.POD, app.app().namespace(), app.first().getSpec().getSelector())
                    .stream()
                    .filter(pod -> version(pod) != null
                            && !version(pod).equals(version(started))
                            && !PodQueries.isTerminated(pod))
                    .findFirst()
                    .ifPresent(
                            pod -> violations.add("pod " + started.getMetadata().getName() + " starts while pod "
                                    + pod.getMetadata().getName() + " of another version exists"));
        }
        if (app.byUs()
                && change.before() instanceof Deployment before
                && change.after() instanceof Deployment after
                && !before.getSpec().getReplicas().equals(after.getSpec().getReplicas())) {
            violations.add(CapacityInvariant.describe(change) + " scales a Deployment whose pods are recreated");
        }
    }

    private static String version(Pod pod) {
        return AppView.label(pod, "pod-template-hash");
    }
}
