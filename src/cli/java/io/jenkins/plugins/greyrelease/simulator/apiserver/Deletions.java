package io.jenkins.plugins.greyrelease.simulator.apiserver;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions.Propagation;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.validation.ApiRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Implements deletion, including preconditions, finalizers and the grace period of pods. If a pod has a grace period,
 * the kubelet completes its deletion.
 */
final class Deletions {

    /** The finalizer for {@link Propagation#ORPHAN}. The garbage collector removes it. */
    static final String ORPHAN = "orphan";

    /** The finalizer for {@link Propagation#FOREGROUND}. The garbage collector removes it. */
    static final String FOREGROUND = "foregroundDeletion";

    private final ChangeLog changeLog;
    private final Scheduler time;

    Deletions(ChangeLog changeLog, Scheduler time) {
        this.changeLog = changeLog;
        this.time = time;
    }

    <T extends HasMetadata> void delete(ApiRequest request, Kind<T> kind, T current, DeleteOptions options) {
        precondition(request, current, options);
        ObjectMeta currentMeta = current.getMetadata();
        long grace = grace(current, options);
        List<String> finalizers = finalizers(currentMeta, options.propagation());
        // NamespaceLifecycle removes a Namespace after its contents.
        boolean isNamespace = kind.equals(Kind.NAMESPACE);
        if (finalizers.isEmpty() && grace == 0 && !isNamespace) {
            changeLog.remove(request.who(), kind, current);
            return;
        }
        boolean first = currentMeta.getDeletionTimestamp() == null;
        Long graceBefore = currentMeta.getDeletionGracePeriodSeconds();
        ObjectMeta meta = Drafts.copy(currentMeta);
        meta.setFinalizers(finalizers);
        if (first || graceBefore != null && grace < graceBefore) {
            meta.setDeletionTimestamp(ApiTimes.text(time.now().plusSeconds(grace)));
            meta.setDeletionGracePeriodSeconds(grace);
        }
        if (meta.equals(currentMeta)) {
            return;
        }
        T draft = Drafts.of(current, meta);
        if (first && ObjectMetadata.hasGeneration(current)) {
            ObjectMetadata.raiseGeneration(draft);
        }
        if (ObjectWriter.finished(draft) && !isNamespace) {
            changeLog.remove(request.who(), kind, draft);
        } else {
            changeLog.put(request.who(), "delete", kind, draft);
        }
    }

    private static void precondition(ApiRequest request, HasMetadata current, DeleteOptions options) {
        ObjectMeta currentMeta = current.getMetadata();
        options.uid().filter(uid -> !uid.equals(currentMeta.getUid())).ifPresent(uid -> {
            throw request.conflict("Precondition failed: UID in precondition: " + uid + ", UID in object meta: "
                    + currentMeta.getUid());
        });
        options.resourceVersion()
                .filter(v -> !v.equals(currentMeta.getResourceVersion()))
                .ifPresent(v -> {
                    throw request.conflict("Precondition failed: ResourceVersion in precondition: " + v
                            + ", ResourceVersion in object meta: " + currentMeta.getResourceVersion());
                });
    }

    /** A pod's grace period in seconds. Zero for unscheduled pods, terminated pods and all other kinds. */
    private static long grace(HasMetadata current, DeleteOptions options) {
        if (!(current instanceof Pod pod)) {
            return 0;
        }
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        if (pod.getSpec().getNodeName() == null || "Succeeded".equals(phase) || "Failed".equals(phase)) {
            return 0;
        }
        Long own = Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), 30L);
        long wanted = options.gracePeriodSeconds().map(Integer::longValue).orElse(own);
        return wanted < 0 ? 1 : wanted;
    }

    private static List<String> finalizers(ObjectMeta meta, Propagation propagation) {
        List<String> result = new ArrayList<>(meta.getFinalizers());
        result.removeAll(List.of(ORPHAN, FOREGROUND));
        if (propagation == Propagation.ORPHAN) {
            result.add(ORPHAN);
        } else if (propagation == Propagation.FOREGROUND) {
            result.add(FOREGROUND);
        }
        return List.copyOf(result);
    }
}
