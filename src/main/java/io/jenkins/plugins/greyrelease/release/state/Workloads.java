package io.jenkins.plugins.greyrelease.release.state;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Reads single fields, labels and owners of workloads and their revisions. */
public final class Workloads {
    private Workloads() {}

    /** Whether {@code owner} is the controller of {@code object}. */
    public static boolean owns(HasMetadata owner, HasMetadata object) {
        return controller(object.getMetadata())
                .filter(ref -> Objects.equals(ref.getUid(), owner.getMetadata().getUid()))
                .isPresent();
    }

    /** Returns the owner reference that points to the controller of an object. */
    public static Optional<OwnerReference> controller(ObjectMeta meta) {
        for (OwnerReference owner : meta.getOwnerReferences()) {
            if (Boolean.TRUE.equals(owner.getController())) {
                return Optional.of(owner);
            }
        }
        return Optional.empty();
    }

    public static Optional<String> annotation(HasMetadata object, String key) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? Optional.empty() : Optional.ofNullable(annotations.get(key));
    }

    /** Returns a shallow copy of the object with an annotation. */
    public static HasMetadata annotated(HasMetadata object, String key, String value) {
        Map<String, String> annotations =
                new TreeMap<>(Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of()));
        annotations.put(key, value);
        return ObjectShape.with(object, "metadata", ObjectShape.with(object.getMetadata(), "annotations", annotations));
    }

    /** See {@link WorkloadFields#replicas}. */
    public static int replicas(HasMetadata workload) {
        return WorkloadFields.replicas(workload);
    }

    public static boolean paused(HasMetadata workload) {
        return Boolean.TRUE.equals(WorkloadFields.spec(workload, "paused"));
    }

    /** Whether a release is installing the workload, or has left it without pods after a failed installation. */
    public static boolean isBeingInstalled(HasMetadata workload) {
        return label(workload, ReleaseLabels.RELEASE).isEmpty()
                ? replicas(workload) == 0
                        && annotation(workload, ReleaseLabels.INSTALLED_BY)
                                .filter(ReleaseLabels.INCOMPLETE::equals)
                                .isPresent()
                : label(workload, ReleaseLabels.MODE).equals(ReleaseLabels.MODE_INSTALL);
    }

    /** Whether a release created this workload for its new version. */
    public static boolean isCanary(HasMetadata workload) {
        return label(workload, ReleaseLabels.TRACK).equals("canary");
    }

    /** Returns the app's name. For a canary, that is the name of the stable workload. */
    public static String app(HasMetadata workload) {
        String name = workload.getMetadata().getName();
        String tail = "-" + label(workload, ReleaseLabels.RELEASE);
        return isCanary(workload) && name.endsWith(tail) ? name.substring(0, name.length() - tail.length()) : name;
    }

    /** Returns a label's value, or an empty string if it is absent. */
    public static String label(HasMetadata object, String key) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? "" : labels.getOrDefault(key, "");
    }

    /** Whether the stable workload has the lock label of a release other than this one. */
    public static boolean isLockedByOther(HasMetadata stable, String release) {
        String holder = label(stable, ReleaseLabels.RELEASE);
        return !holder.isEmpty() && !holder.equals(release);
    }

    /** Whether the stable workload's labels show that the release is being rolled back in all of its clusters. */
    public static boolean rollsBackEverywhere(HasMetadata stable) {
        return ReleasePhase.of(label(stable, ReleaseLabels.PHASE)) == ReleasePhase.BACK_ALL
                || label(stable, ReleaseLabels.MODE).equals(ReleaseLabels.MODE_REVERT);
    }

    /** Returns a label's value as a number, or {@code otherwise} if it is absent or not a number. */
    public static int number(HasMetadata workload, String key, int otherwise) {
        String value = label(workload, key);
        if (value.isEmpty()) {
            // Return early instead of letting parseInt throw. The label is usually absent, and throwing an exception
            // would take longer than the whole rollout decision.
            return otherwise;
        }
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            // Treat a corrupted label as absent.
            return otherwise;
        }
    }

    /**
     * Returns the desired pod count, using only the stable workload. The result is negative if the label is missing or
     * corrupted.
     */
    public static int desired(HasMetadata stable, RolloutSettings settings) {
        return stableIsDesired(stable, settings) || keepsItsSize(stable)
                ? replicas(stable)
                : number(stable, ReleaseLabels.DESIRED, -1);
    }

    private static boolean keepsItsSize(HasMetadata stable) {
        return label(stable, ReleaseLabels.CAPACITY).equals(ReleaseLabels.IN_PLACE) || isLockedForRecreate(stable);
    }

    /** See {@code RolloutView.stableIsDesired}. */
    public static boolean stableIsDesired(HasMetadata stable, RolloutSettings settings) {
        return settings.surgeLimits().recreates()
                || settings.surge()
                        && !isLockedForReplace(stable)
                        && FinishStep.of(label(stable, ReleaseLabels.STEP)) == FinishStep.NONE;
    }

    /** Whether the workload's lock records that its pods are recreated. The release then never scales the workload. */
    public static boolean isLockedForRecreate(HasMetadata stable) {
        return ReleaseLabels.CAPACITY_RECREATE.equals(label(stable, ReleaseLabels.CAPACITY));
    }

    /** Whether a release has recreated the workload's own pods with the target template, and has not rolled back. */
    public static boolean isRecreated(HasMetadata stable) {
        return !label(stable, ReleaseLabels.RECREATED).isEmpty()
                && label(stable, ReleaseLabels.TEMPLATE).equals(label(stable, ReleaseLabels.TARGET));
    }

    /**
     * Returns the highest batch that has started, or 0. A release without a canary records it on the stable workload.
     */
    public static int batch(HasMetadata stable, Optional<? extends HasMetadata> canary) {
        return number(canary.isPresent() ? canary.get() : stable, ReleaseLabels.BATCH, 0);
    }

    /** Whether the workload's lock records replace mode. A rollback can use that mode after a release in surge mode. */
    public static boolean isLockedForReplace(HasMetadata stable) {
        return "replace".equals(label(stable, ReleaseLabels.CAPACITY));
    }

    /**
     * Returns the desired pod count from the labels. If neither workload has a valid label, returns the sum of their
     * {@code spec.replicas}.
     */
    public static int desired(HasMetadata stable, Optional<? extends HasMetadata> canary) {
        if (keepsItsSize(stable)) {
            return replicas(stable);
        }
        int together = replicas(stable) + canary.map(Workloads::replicas).orElse(0);
        int noted = canary.map(each -> number(each, ReleaseLabels.DESIRED, together))
                .orElse(together);
        return number(stable, ReleaseLabels.DESIRED, noted);
    }

    /**
     * Whether the revision is parked, which means that a release has temporarily moved its labels into an annotation.
     */
    public static boolean isParked(HasMetadata revision) {
        return annotation(revision, ReleaseLabels.PARKED).isPresent();
    }

    /** Returns the kind and name, such as {@code deployment/cart}. */
    public static String named(HasMetadata object) {
        return object.getKind().toLowerCase(Locale.ROOT) + "/"
                + object.getMetadata().getName();
    }
}
