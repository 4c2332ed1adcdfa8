package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks the writes to the objects of a user's manifests:
 *
 * <ul>
 *   <li>An object is written only while a release has locked its app.
 *   <li>No object is applied after the release has created a canary, so new pods never start with old objects.
 *   <li>No ConfigMap or Secret is deleted while a pod needs it, and no volume claim or custom resource is ever deleted.
 * </ul>
 */
final class ObjectsInvariant {
    private ObjectsInvariant() {}

    static void changed(SimulatedApi api, StoredChange<?> change, Violations violations) {
        if (!ManifestWrites.isOne(change)) {
            return;
        }
        String namespace = change.object().getMetadata().getNamespace();
        List<Deployment> deployments = api.list(Kind.DEPLOYMENT, namespace, null);
        Consumer<String> report =
                text -> violations.add("objects", api.cluster(), CapacityInvariant.describe(change) + text);
        boolean unlocks = change.before() != null && AppView.label(change.before(), ReleaseLabels.RELEASE) != null;
        if (!unlocks
                && Stream.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET)
                        .flatMap(kind -> api.list(kind.untyped(), namespace, null).stream())
                        .noneMatch(each -> AppView.label(each, ReleaseLabels.OBJECTS) != null)) {
            report.accept(" happens while no release has locked the app");
        }
        if (!unlocks && hasCanary(deployments, ManifestWrites.appliedBy(change.after()))) {
            report.accept(" happens after the release has created a canary");
        }
        if (change.after() == null) {
            if (change.kind().equals(Kind.PVC) || !change.kind().everywhere()) {
                report.accept(" deletes an object that can hold data");
            }
            api.list(Kind.POD, namespace, null).stream()
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .filter(pod -> PodNeeds.of(pod.getSpec()).stream()
                            .anyMatch(need -> need.kind().equals(change.kind())
                                    && need.name()
                                            .equals(change.object()
                                                    .getMetadata()
                                                    .getName())))
                    .findFirst()
                    .ifPresent(pod -> report.accept(
                            " deletes an object that pod " + pod.getMetadata().getName() + " needs"));
        }
    }

    private static boolean hasCanary(List<Deployment> deployments, String appliedBy) {
        return deployments.stream()
                .filter(each -> "canary".equals(AppView.label(each, ReleaseLabels.TRACK)))
                .anyMatch(each -> appliedBy.contains("/" + AppView.label(each, ReleaseLabels.RELEASE) + "/"));
    }
}
