package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Kind;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads single fields, labels and owners of Deployments and ReplicaSets. */
public final class Workloads {
    /** The deployment controller's annotation. */
    public static final String REVISION = "deployment.kubernetes.io/revision";

    private Workloads() {}

    /** The same Deployment with another pod template. */
    public static Deployment with(Deployment deployment, PodTemplateSpec template) {
        return new DeploymentBuilder(deployment)
                .editSpec()
                .withTemplate(template)
                .endSpec()
                .build();
    }

    /** Whether this Deployment controls that ReplicaSet. */
    public static boolean owns(Deployment owner, ReplicaSet set) {
        return controller(set.getMetadata())
                .filter(ref -> Objects.equals(ref.getUid(), owner.getMetadata().getUid()))
                .isPresent();
    }

    /** The owner that controls an object. */
    public static Optional<OwnerReference> controller(ObjectMeta meta) {
        for (OwnerReference owner : meta.getOwnerReferences()) {
            if (Boolean.TRUE.equals(owner.getController())) {
                return Optional.of(owner);
            }
        }
        return Optional.empty();
    }

    /** An annotation's value. */
    public static Optional<String> annotation(HasMetadata object, String key) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? Optional.empty() : Optional.ofNullable(annotations.get(key));
    }

    /** {@code spec.replicas}; 1 if it is not set. */
    public static int replicas(Deployment deployment) {
        Integer replicas = deployment.getSpec().getReplicas();
        return replicas == null ? 1 : replicas;
    }

    /** {@code spec.replicas}; 1 if it is not set. */
    public static int replicas(ReplicaSet set) {
        Integer replicas = set.getSpec().getReplicas();
        return replicas == null ? 1 : replicas;
    }

    public static boolean paused(Deployment deployment) {
        return Boolean.TRUE.equals(deployment.getSpec().getPaused());
    }

    /** Whether we paused this canary for the hand-over. */
    public static boolean handingOver(Deployment canary) {
        return FinishStep.HANDOVER.label().equals(label(canary, ReleaseLabels.STEP));
    }

    /** Whether a release made this Deployment for its new version. */
    public static boolean isCanary(Deployment deployment) {
        return label(deployment, ReleaseLabels.TRACK).equals("canary");
    }

    /** The name of the app whose pods it has: a canary belongs to the Deployment that is released. */
    public static String app(Deployment deployment) {
        String name = deployment.getMetadata().getName();
        String tail = "-" + label(deployment, ReleaseLabels.RELEASE);
        return isCanary(deployment) && name.endsWith(tail) ? name.substring(0, name.length() - tail.length()) : name;
    }

    /** Whether the deployment controller has seen the latest spec. */
    public static boolean observed(Deployment deployment) {
        Long seen =
                deployment.getStatus() == null ? null : deployment.getStatus().getObservedGeneration();
        Long now = deployment.getMetadata().getGeneration();
        return now == null || seen != null && seen >= now;
    }

    /** A label's value; empty if it is not there. */
    public static String label(HasMetadata object, String key) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(key, "");
    }

    /** Whether the stable Deployment has the lock label of a release other than this one. */
    public static boolean isLockedByOther(Deployment stable, String release) {
        String holder = label(stable, ReleaseLabels.RELEASE);
        return !holder.isEmpty() && !holder.equals(release);
    }

    /** A label's value as a number; {@code otherwise} if it is not there or not a number. */
    public static int number(Deployment deployment, String key, int otherwise) {
        String value = label(deployment, key);
        if (value.isEmpty()) {
            // Every decision asks for labels that are mostly not there, and an exception costs more than the decision.
            return otherwise;
        }
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            // Somebody edited our label: as if it were not there.
            return otherwise;
        }
    }

    /** Pods the app wants, from the stable Deployment alone; negative if somebody edited the label. */
    public static int desired(Deployment stable, RolloutTerms terms) {
        return stableIsDesired(stable, terms) ? replicas(stable) : number(stable, ReleaseLabels.DESIRED, -1);
    }

    /** See {@code RolloutView.stableIsDesired}. */
    public static boolean stableIsDesired(Deployment stable, RolloutTerms terms) {
        return terms.surge() && FinishStep.of(label(stable, ReleaseLabels.STEP)) == FinishStep.NONE;
    }

    /** Pods the app wants, from the labels; if somebody edited them all, the sum of {@code spec.replicas}. */
    public static int desired(Deployment stable, Optional<Deployment> canary) {
        int together = replicas(stable) + canary.map(Workloads::replicas).orElse(0);
        int noted = canary.map(each -> number(each, ReleaseLabels.DESIRED, together))
                .orElse(together);
        return number(stable, ReleaseLabels.DESIRED, noted);
    }

    /** The revision; 0 if it has none. */
    public static long revision(ReplicaSet set) {
        try {
            return annotation(set, REVISION).map(Long::parseLong).orElse(0L);
        } catch (NumberFormatException e) {
            // As Kubernetes' own function Revision: a value that is not a number counts as 0.
            return 0;
        }
    }

    /** Whether the ReplicaSet is parked, with its labels kept in an annotation. */
    public static boolean isParked(ReplicaSet set) {
        return annotation(set, ReleaseLabels.PARKED).isPresent();
    }

    /** {@code replicaset/cart-5d8f}. */
    public static String named(ReplicaSet set) {
        return Kind.REPLICA_SET.named(set.getMetadata().getName());
    }

    /** The controlling owner's UID. */
    public static Optional<String> owner(ReplicaSet set) {
        return controller(set.getMetadata()).map(OwnerReference::getUid);
    }
}
