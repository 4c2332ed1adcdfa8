package io.jenkins.plugins.greyrelease.rehearsal.invariants;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.simulator.apiserver.ApiServer;
import io.jenkins.plugins.greyrelease.simulator.apiserver.StoredChange;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * What must never happen while a StatefulSet or DaemonSet is locked by a release:
 *
 * <ul>
 *   <li>A ready pod is replaced although the allowed number of replacements are not ready yet.
 *   <li>The pod of an ordinal or node is replaced twice in the same direction.
 *   <li>The DaemonSet controller replaces a ready pod by itself.
 *   <li>The hold is lifted while a pod of the other version has been running undisturbed.
 *   <li>The release scales the workload, changes a volume claim, or deletes a pod of another owner.
 * </ul>
 */
public final class InPlaceInvariants implements StoredChange.Observer {
    private final Kind<?> kind;
    private final String namespace;
    private final String name;
    private int allowedUnavailable;
    private final Consumer<String> violations;
    private final Map<String, Pod> pods = new HashMap<>();

    /** The ordinals or nodes whose pod was replaced, and whose new pod is not ready yet. */
    private final Set<String> replacing = new TreeSet<>();

    /** Each ordinal or node, with the revision that was deleted there since the workload was locked. */
    private final Set<String> replaced = new HashSet<>();

    /** The UIDs of the pods that have been ready ever since the workload was locked. */
    private final Set<String> undisturbed = new HashSet<>();

    /** The nodes that are deleted or not ready. Their pods are still reported as ready for a while. */
    private final Set<String> lostNodes = new HashSet<>();

    private HasMetadata workload;
    private PodTemplateSpec lockedTemplate;

    /** Starts observing an existing workload. */
    public InPlaceInvariants(
            ApiServer server,
            Kind<?> kind,
            String namespace,
            String name,
            int allowedUnavailable,
            Consumer<String> violations) {
        this.kind = kind;
        this.namespace = namespace;
        this.name = name;
        this.allowedUnavailable = allowedUnavailable;
        this.violations = text -> violations.accept(server.cluster() + ": " + kind.named(name) + ": " + text);
        this.workload = server.get(kind, namespace, name);
        server.list(Kind.POD, namespace, null).stream().filter(this::owns).forEach(pod -> pods.put(uid(pod), pod));
        server.observe(this);
    }

    /** Sets the number of unavailable pods that the next release allows. */
    void allow(int unavailable) {
        allowedUnavailable = unavailable;
    }

    HasMetadata workload() {
        return workload;
    }

    @Override
    public void stored(StoredChange<?> change) {
        HasMetadata object = change.object();
        boolean byRelease = change.who().equals(ReleaseLabels.MANAGER);
        if (object instanceof Node node && (change.after() == null || !isReady(node))) {
            lostNodes.add(node.getMetadata().getName());
            replacing.remove(node.getMetadata().getName());
            undisturbed.removeIf(
                    uid -> place(pods.get(uid)).equals(node.getMetadata().getName()));
        } else if (object instanceof Node) {
            lostNodes.remove(object.getMetadata().getName());
        } else if (!namespace.equals(object.getMetadata().getNamespace())) {
            return;
        } else if (object instanceof Pod pod && owns(pod)) {
            podChanged((Pod) change.before(), (Pod) change.after(), change.who());
        } else if (change.kind().equals(kind)
                && object.getMetadata().getName().equals(name)
                && change.after() != null) {
            workloadChanged(change.after(), byRelease);
        } else if (byRelease && isLocked(workload) && object instanceof Pod pod && !isReleasable(pod)) {
            violations.accept(
                    "the release changed the foreign pod " + pod.getMetadata().getName());
        } else if (byRelease
                && object instanceof PersistentVolumeClaim
                && object.getMetadata().getName().matches(".*-" + Pattern.quote(name) + "-\\d+")) {
            violations.accept("the release changed the volume claim "
                    + object.getMetadata().getName());
        }
    }

    private void workloadChanged(HasMetadata after, boolean byRelease) {
        if (!isLocked(workload) && isLocked(after)) {
            lockedTemplate = WorkloadFields.template(workload);
            replaced.clear();
            replacing.clear();
            undisturbed.clear();
            pods.values().stream()
                    .filter(pod -> isServing(pod) && !lostNodes.contains(place(pod)))
                    .forEach(pod -> undisturbed.add(uid(pod)));
        } else if (isLocked(workload) && !isLocked(after) && byRelease) {
            checkLift(after);
        } else if (byRelease
                && after instanceof StatefulSet
                && Workloads.replicas(after) != Workloads.replicas(workload)) {
            violations.accept("the release scaled it to " + Workloads.replicas(after));
        }
        workload = after;
        replacing.removeIf(this::isScaledAway);
    }

    private void checkLift(HasMetadata after) {
        boolean isUpdated = !TemplateHash.same(lockedTemplate, WorkloadFields.template(after));
        List<String> left = pods.values().stream()
                .filter(pod -> isUpdated && undisturbed.contains(uid(pod)) && !isScaledAway(place(pod)))
                .filter(pod -> !PodImages.of(new PodTemplateSpec(null, pod.getSpec()))
                        .equals(PodImages.of(WorkloadFields.template(after))))
                .map(this::place)
                .sorted()
                .toList();
        if (!left.isEmpty()) {
            violations.accept("the hold was lifted before these were updated: " + left);
        }
    }

    private void podChanged(Pod before, Pod after, String who) {
        boolean isDeleted = before != null && !isTerminating(before) && (after == null || isTerminating(after));
        boolean byController = who.matches("(statefulset|daemon-?set)-controller");
        if (isDeleted
                && isLocked(workload)
                && !isScaledAway(place(before))
                && (byController && !lostNodes.contains(place(before)) || who.equals(ReleaseLabels.MANAGER))) {
            checkReplacement(before, byController);
        }
        if (after == null) {
            pods.remove(uid(before));
        } else {
            pods.put(uid(after), after);
        }
        if (after != null && isServing(after)) {
            replacing.remove(place(after));
        } else if (before != null) {
            undisturbed.remove(uid(before));
        }
    }

    private void checkReplacement(Pod pod, boolean byController) {
        String place = place(pod);
        if (!replaced.add(place + " " + Workloads.label(pod, "controller-revision-hash"))) {
            violations.accept("the pod of " + place + " was replaced twice in the same direction");
        }
        if (!isServing(pod)) {
            return;
        }
        if (byController && workload instanceof DaemonSet) {
            violations.accept("the controller replaced the pod of " + place + " although the release holds it");
        }
        if (replacing.size() >= allowedUnavailable) {
            violations.accept("the pod of " + place + " was replaced while these were unavailable: " + replacing);
        }
        replacing.add(place);
    }

    private boolean isScaledAway(String place) {
        if (!(workload instanceof StatefulSet set)) {
            return false;
        }
        int start = Optional.ofNullable(set.getSpec().getOrdinals())
                .map(StatefulSetOrdinals::getStart)
                .orElse(0);
        return Integer.parseInt(place.substring(name.length() + 1)) >= start + Workloads.replicas(set);
    }

    private String place(Pod pod) {
        return workload instanceof DaemonSet
                ? String.valueOf(pod.getSpec().getNodeName())
                : pod.getMetadata().getName();
    }

    private boolean owns(Pod pod) {
        return Workloads.owns(workload, pod);
    }

    /** The release can include other StatefulSets and DaemonSets, which have their own checks. */
    private static boolean isReleasable(Pod pod) {
        return Workloads.controller(pod.getMetadata())
                .filter(owner -> owner.getKind().matches("StatefulSet|DaemonSet"))
                .isPresent();
    }

    private static boolean isLocked(HasMetadata object) {
        return !Workloads.label(object, ReleaseLabels.RELEASE).isEmpty();
    }

    private static boolean isTerminating(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() != null;
    }

    private static boolean isServing(Pod pod) {
        return !isTerminating(pod) && PodQueries.isReady(pod);
    }

    private static boolean isReady(Node node) {
        return node.getStatus().getConditions().stream()
                .anyMatch(each ->
                        each.getType().equals("Ready") && each.getStatus().equals("True"));
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }
}
