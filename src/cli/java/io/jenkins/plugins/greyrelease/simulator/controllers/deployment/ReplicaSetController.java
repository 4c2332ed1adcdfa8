package io.jenkins.plugins.greyrelease.simulator.controllers.deployment;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.simulator.controllers.Controller;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerCache;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerContext;
import io.jenkins.plugins.greyrelease.simulator.controllers.Expectations;
import io.jenkins.plugins.greyrelease.simulator.controllers.OwnerReferences;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reconciles ReplicaSets into pods.
 *
 * <p>Source: Kubernetes 1.34, {@code pkg/controller/replicaset/replica_set.go}.
 */
public final class ReplicaSetController extends Controller {
    static final String WHO = "replicaset-controller";

    private final Expectations expectations;

    public ReplicaSetController(ControllerContext context, Supplier<Duration> delay) {
        super(context, delay);
        this.expectations = new Expectations(context.time());
        context.replicaSets().onChange(this::replicaSetChanged);
        context.pods().onChange(this::podChanged);
    }

    @Override
    public void reset() {
        queue.clear();
        expectations.clear();
    }

    @Override
    protected void sync(String key) {
        ReplicaSet cached = context.replicaSets().get(key).orElse(null);
        if (cached == null) {
            expectations.forget(key);
            return;
        }
        new ReplicaSetSync(context, expectations, queue, cached).run();
    }

    private void replicaSetChanged(ReplicaSet before, ReplicaSet after) {
        boolean replaced = before != null
                && after != null
                && !before.getMetadata().getUid().equals(after.getMetadata().getUid());
        if (after == null || replaced) {
            expectations.forget(ControllerCache.key(before));
        }
        queue.add(ControllerCache.key(after == null ? before : after));
    }

    private void podChanged(Pod before, Pod after) {
        if (after == null) {
            deleted(before);
        } else if (after.getMetadata().getDeletionTimestamp() != null) {
            deleted(after);
            if (before != null && relabelled(before, after)) {
                deleted(before);
            }
        } else if (before == null) {
            created(after);
        } else {
            updated(before, after);
        }
    }

    private void created(Pod pod) {
        if (OwnerReferences.controllerOf(pod) == null) {
            enqueueMatching(pod);
            return;
        }
        ownerKey(pod).ifPresent(key -> {
            expectations.creationObserved(key);
            queue.add(key);
        });
    }

    private void updated(Pod before, Pod after) {
        OwnerReference owner = OwnerReferences.controllerOf(after);
        boolean changed = !Objects.equals(owner, OwnerReferences.controllerOf(before));
        if (changed) {
            ownerKey(before).ifPresent(queue::add);
        }
        if (owner != null) {
            ownerKey(after).ifPresent(queue::add);
        } else if (changed || relabelled(before, after)) {
            enqueueMatching(after);
        }
    }

    private void deleted(Pod pod) {
        ownerKey(pod).ifPresent(key -> {
            expectations.deletionObserved(key, pod.getMetadata().getUid());
            queue.add(key);
        });
    }

    private static boolean relabelled(Pod before, Pod after) {
        return !Objects.equals(
                before.getMetadata().getLabels(), after.getMetadata().getLabels());
    }

    private void enqueueMatching(Pod orphan) {
        for (ReplicaSet each : context.replicaSets().list(orphan.getMetadata().getNamespace())) {
            if (Selector.matches(
                    each.getSpec().getSelector(), orphan.getMetadata().getLabels())) {
                queue.add(ControllerCache.key(each));
            }
        }
    }

    /** The key of the pod's ReplicaSet, or empty if the ReplicaSet is not in the cache. */
    private Optional<String> ownerKey(Pod pod) {
        return context.replicaSets().controllerOf(pod).map(ControllerCache::key);
    }
}
