package io.jenkins.plugins.greyrelease.release.held;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.jenkins.plugins.greyrelease.kube.NodeFit;
import io.jenkins.plugins.greyrelease.release.snapshot.PodState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records what happens to the pods of one StatefulSet or DaemonSet in a real cluster. */
final class RealPodWatch implements ResourceEventHandler<Pod>, AutoCloseable {
    private final SharedIndexInformer<Pod> informer;
    private final Map<String, String> ready = new HashMap<>();
    private final List<String> started = new ArrayList<>();
    private int fewestReady;

    RealPodWatch(KubernetesClient client, String app) {
        informer = client.pods().withLabel("app", app).inform(this);
    }

    @Override
    public synchronized void onAdd(Pod pod) {
        started.add(place(pod) + " " + image(pod));
        onUpdate(pod, pod);
    }

    @Override
    public synchronized void onUpdate(Pod before, Pod after) {
        if (PodState.active(after) && PodState.ready(after)) {
            ready.put(after.getMetadata().getUid(), image(after));
        } else {
            onDelete(after, false);
        }
    }

    @Override
    public synchronized void onDelete(Pod pod, boolean isStale) {
        ready.remove(pod.getMetadata().getUid());
        fewestReady = Math.min(fewestReady, ready.size());
    }

    private static String place(Pod pod) {
        return NodeFit.of(pod.getSpec()).terms().stream()
                .map(term -> term.getMatchFields().get(0).getValues().get(0))
                .findFirst()
                .orElse(pod.getMetadata().getName());
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }

    /** The images of the ready pods. */
    synchronized List<String> ready() {
        return List.copyOf(ready.values());
    }

    /** Asserts the invariants for the time since the last call, and returns how many pods were started. */
    synchronized int assertReplacedOnce(int allowedUnavailable) {
        assertThat(started).doesNotHaveDuplicates();
        assertThat(fewestReady).isGreaterThanOrEqualTo(ready.size() - allowedUnavailable);
        int count = started.size();
        reset();
        return count;
    }

    synchronized void reset() {
        started.clear();
        fewestReady = ready.size();
    }

    @Override
    public void close() {
        informer.close();
    }
}
