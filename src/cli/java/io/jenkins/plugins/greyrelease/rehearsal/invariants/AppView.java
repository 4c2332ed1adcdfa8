package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.jenkins.plugins.greyrelease.hpa.AutoscalerFreeze;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one app in one simulated cluster, as the invariants see it. Holds both the current state and the state
 * before the release.
 */
final class AppView {
    private final SimulatedApi api;
    private WatchedApp app;
    private final Deployment first;
    private final Optional<HorizontalPodAutoscaler> firstHpa;
    private final AppPods pods;
    private final Map<String, Deployment> deployments = new TreeMap<>();
    private final Map<String, ReplicaSet> replicaSets = new TreeMap<>();
    private int desired;
    private boolean scaledByOthers;
    private boolean editedByOthers;
    private boolean deletedByOthers;
    private boolean changedByUs;
    /** Whether a release made the most recent change. */
    private boolean byUs;

    AppView(SimulatedApi api, WatchedApp app, Scheduler time) {
        this.api = api;
        this.app = app;
        this.first = api.get(Kind.DEPLOYMENT, app.namespace(), app.name());
        this.firstHpa = hpa();
        this.pods = new AppPods(api, app, first.getSpec().getSelector(), time);
        this.desired = first.getSpec().getReplicas();
        api.list(Kind.DEPLOYMENT, app.namespace(), null).forEach(each -> keep(deployments, each, isOurs(each)));
        api.list(Kind.REPLICA_SET, app.namespace(), null)
                .forEach(each -> keep(replicaSets, each, matches(each.getSpec().getTemplate())));
    }

    String cluster() {
        return api.cluster();
    }

    /**
     * Sets the limits that a release must respect, such as {@code maxUnavailable}. The invariants check these limits
     * from now on.
     */
    void agreed(WatchedApp now) {
        app = now;
        pods.agreed(now);
    }

    WatchedApp app() {
        return app;
    }

    SimulatedApi api() {
        return api;
    }

    /** The Deployment as it was before the release. */
    Deployment first() {
        return first;
    }

    Optional<HorizontalPodAutoscaler> firstHpa() {
        return firstHpa;
    }

    AppPods pods() {
        return pods;
    }

    /**
     * The desired number of pods. This is the initial replica count, unless another client has scaled the app and the
     * release has accepted the new count.
     */
    int desired() {
        return desired;
    }

    /** Whether another client has changed the template, the paused flag or the autoscaler since the release started. */
    boolean editedByOthers() {
        return editedByOthers;
    }

    /**
     * Whether a release has ever changed the app. A release that was rejected without changing anything is not
     * responsible for the app's state.
     */
    boolean changedByUs() {
        return changedByUs;
    }

    /** Whether another client has deleted the stable Deployment. */
    boolean deletedByOthers() {
        return deletedByOthers;
    }

    /** Whether another client has scaled the app since the release last recorded the desired count. */
    boolean scaledByOthers() {
        return scaledByOthers;
    }

    /** Whether the namespace has no PodDisruptionBudget. */
    boolean hasNoBudget() {
        return api.list(Kind.PDB, app.namespace(), null).isEmpty();
    }

    Optional<Deployment> stable() {
        return Optional.ofNullable(deployments.get(app.name()));
    }

    /** The Deployments that run this app's pods and are labelled as the canary of a release. */
    List<Deployment> canaries() {
        return deployments().stream()
                .filter(each -> "canary".equals(label(each, ReleaseLabels.TRACK)))
                .toList();
    }

    /** The app's Deployments, sorted by name. */
    List<Deployment> deployments() {
        return List.copyOf(deployments.values());
    }

    /** The ReplicaSets of the app's pods, sorted by name. */
    List<ReplicaSet> replicaSets() {
        return List.copyOf(replicaSets.values());
    }

    /** A label that all pods of the app have; empty if the selector has no {@code matchLabels}. */
    Optional<Map.Entry<String, String>> label() {
        Map<String, String> labels = first.getSpec().getSelector().getMatchLabels();
        return labels == null || labels.isEmpty() ? Optional.empty() : Optional.of(new TreeMap<>(labels).firstEntry());
    }

    /**
     * Updates the view with a stored change, even if the change does not affect the app. Call this method before any
     * other method that examines the change.
     */
    void see(StoredChange<?> change) {
        byUs = isByUs(change);
        boolean exists = change.after() != null;
        if (change.object() instanceof Deployment deployment) {
            keep(deployments, deployment, exists && isOurs(deployment));
        } else if (change.object() instanceof ReplicaSet set) {
            keep(replicaSets, set, exists && matches(set.getSpec().getTemplate()));
        }
    }

    private static <T extends HasMetadata> void keep(Map<String, T> objects, T object, boolean ours) {
        if (ours) {
            objects.put(object.getMetadata().getName(), object);
        } else {
            objects.remove(object.getMetadata().getName());
        }
    }

    Optional<HorizontalPodAutoscaler> hpa() {
        return api.list(Kind.HPA, app.namespace(), null).stream()
                .filter(each -> each.getSpec().getScaleTargetRef().getName().equals(app.name()))
                .findFirst();
    }

    /** Whether the change can affect this app. */
    boolean concerns(StoredChange<?> change) {
        HasMetadata object = change.object();
        if (!app.namespace().equals(object.getMetadata().getNamespace())) {
            return false;
        }
        if (object instanceof Deployment deployment) {
            return isOurs(deployment);
        }
        if (object instanceof ReplicaSet set) {
            return matches(set.getSpec().getTemplate());
        }
        if (object instanceof Pod pod) {
            return Selector.matches(
                    first.getSpec().getSelector(), pod.getMetadata().getLabels());
        }
        return object instanceof HorizontalPodAutoscaler hpa
                && hpa.getSpec().getScaleTargetRef().getName().equals(app.name());
    }

    /**
     * Records the state that is needed to check later changes. Called after the invariants have checked this change.
     */
    void afterChecks(StoredChange<?> change) {
        pods.recordLoss(change, byUs);
        changedByUs |= byUs;
        if (change.object() instanceof Deployment deployment) {
            if (!byUs && isStable(deployment) && isBeingDeleted(change)) {
                deletedByOthers = true;
            }
            if (change.before() != null && change.after() != null) {
                observeUpdate(change, (Deployment) change.before(), deployment);
            }
        } else if (!byUs
                && change.before() instanceof HorizontalPodAutoscaler before
                && change.after() instanceof HorizontalPodAutoscaler after) {
            editedByOthers |= !before.getSpec().equals(after.getSpec());
        }
    }

    private void observeUpdate(StoredChange<?> change, Deployment before, Deployment after) {
        if (!byUs) {
            boolean scaled =
                    !after.getSpec().getReplicas().equals(before.getSpec().getReplicas());
            if (scaled && isStable(after) && isExtra(after)) {
                desired = after.getSpec().getReplicas();
            } else {
                scaledByOthers |= scaled;
            }
            boolean sameTemplate = after.getSpec() == before.getSpec()
                    || withoutHash(after.getSpec().getTemplate())
                            .equals(withoutHash(before.getSpec().getTemplate()));
            boolean samePause = Boolean.TRUE.equals(after.getSpec().getPaused())
                    == Boolean.TRUE.equals(before.getSpec().getPaused());
            editedByOthers |= label(after, ReleaseLabels.RELEASE) != null && !(sameTemplate && samePause);
        } else if (isStable(after)) {
            String label = label(after, ReleaseLabels.DESIRED);
            if (label != null && !label.equals(label(before, ReleaseLabels.DESIRED))) {
                desired = Integer.parseInt(label);
                scaledByOthers = false;
            }
        }
    }

    /**
     * Whether the canary pods run in addition to the full-size stable Deployment. In this mode, other clients change
     * the desired pod count by scaling the stable Deployment.
     */
    static boolean isExtra(Deployment stable) {
        return isRecreated(stable)
                || "surge".equals(label(stable, ReleaseLabels.CAPACITY)) && label(stable, ReleaseLabels.STEP) == null;
    }

    /** Whether a release has locked the Deployment in order to recreate its pods. */
    static boolean isRecreated(Deployment stable) {
        return ReleaseLabels.CAPACITY_RECREATE.equals(label(stable, ReleaseLabels.CAPACITY));
    }

    private static boolean isBeingDeleted(StoredChange<?> change) {
        return change.after() == null || change.after().getMetadata().getDeletionTimestamp() != null;
    }

    boolean isStable(Deployment deployment) {
        return deployment.getMetadata().getName().equals(app.name());
    }

    /**
     * Whether a release made the last change that was passed to {@link #see}. Changes by controllers and users do not
     * count. Changes by a failover do not count either, because the app's capacity during a failover depends on its
     * pods in both the source and the target cluster.
     */
    boolean byUs() {
        return byUs;
    }

    private static boolean isByUs(StoredChange<?> change) {
        return ReleaseLabels.MANAGER.equals(change.who())
                && (change.before() == null
                        || change.after() == null
                        || !FailoverLabels.differ(change.before(), change.after()));
    }

    static String label(HasMetadata object, String name) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? null : labels.get(name);
    }

    /** Returns the template without the {@code pod-template-hash} label that the controller adds. */
    static PodTemplateSpec withoutHash(PodTemplateSpec template) {
        Map<String, String> labels = template.getMetadata().getLabels();
        return labels == null || !labels.containsKey("pod-template-hash")
                ? template
                : new PodTemplateSpecBuilder(template)
                        .editMetadata()
                        .removeFromLabels("pod-template-hash")
                        .endMetadata()
                        .build();
    }

    private boolean isOurs(Deployment deployment) {
        return isStable(deployment) || matches(deployment.getSpec().getTemplate());
    }

    private boolean matches(PodTemplateSpec template) {
        return Selector.matches(
                first.getSpec().getSelector(), template.getMetadata().getLabels());
    }

    static boolean isFrozen(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey(AutoscalerFreeze.ORIGINALS);
    }
}
