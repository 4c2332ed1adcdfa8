package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.DeleteOptions;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.simulator.controllers.Controller;
import io.jenkins.plugins.greyrelease.simulator.controllers.ControllerContext;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Removes the pods of a deleted node, because no kubelet is left to complete their deletion.
 *
 * <p>Source: {@code podgc} of Kubernetes 1.36, which waits between 40 and 60 s in case the node registers again.
 */
public final class PodCollector extends Controller {
    private static final String WHO = "pod-garbage-collector";
    private static final Duration QUARANTINE = Duration.ofSeconds(40);
    private static final DeleteOptions FORCED =
            new DeleteOptions(DeleteOptions.Propagation.BACKGROUND, Optional.empty(), Optional.empty(), Optional.of(0));

    /** Survives a restart, because a real controller would find these nodes again in its periodic scan of all pods. */
    private final Set<String> deletedNodes = new TreeSet<>();

    public PodCollector(ControllerContext context, Supplier<Duration> delay) {
        super(context, delay);
        // The shared informer also reports the deletions that the process misses while it is stopped.
        context.api().informer(Kind.NODE).onChange((before, after) -> {
            if (after == null) {
                deletedNodes.add(before.getMetadata().getName());
                queue.addAfter(before.getMetadata().getName(), QUARANTINE);
            }
        });
    }

    @Override
    public void reset() {
        queue.clear();
        deletedNodes.forEach(node -> queue.addAfter(node, QUARANTINE));
    }

    @Override
    protected void sync(String node) {
        if (context.api().find(Kind.NODE, null, node).isEmpty()) {
            for (Pod pod : context.api().list(Kind.POD, null, null)) {
                if (PodQueries.node(pod).equals(node)) {
                    context.api()
                            .delete(
                                    WHO,
                                    Kind.POD,
                                    pod.getMetadata().getNamespace(),
                                    pod.getMetadata().getName(),
                                    FORCED);
                }
            }
        }
        deletedNodes.remove(node);
    }
}
