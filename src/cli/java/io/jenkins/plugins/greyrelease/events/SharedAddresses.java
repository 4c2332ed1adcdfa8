package io.jenkins.plugins.greyrelease.events;

import io.jenkins.plugins.greyrelease.events.PodEvent.Pod;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Detects running pods in one network that have the same address. Clusters report the end of a pod and the reuse of its
 * address with different delays, so an alarm is raised only if the conflict persists. Not thread-safe; runs on the
 * service's executor.
 */
final class SharedAddresses {
    static final Duration LONG_ENOUGH = Duration.ofSeconds(30);

    private final Map<String, String> networks;
    private final Scheduler scheduler;
    private final Executor serial;
    private final Consumer<PodEvent> alarm;
    /** Keyed by network and address, then by pod UID. */
    private final Map<String, Map<String, Pod>> users = new HashMap<>();

    /**
     * @param networks the network name of each cluster; a cluster without an entry has its own network
     * @param alarm receives an event for pods with the same address
     */
    SharedAddresses(Map<String, String> networks, Scheduler scheduler, Executor serial, Consumer<PodEvent> alarm) {
        this.networks = Map.copyOf(networks);
        this.scheduler = scheduler;
        this.serial = serial;
        this.alarm = alarm;
    }

    /** Records that a pod has acquired an address. */
    void taken(String cluster, RunningPod pod) {
        if (!pod.own()) {
            return;
        }
        Map<String, Pod> here = users.computeIfAbsent(place(cluster, pod), none -> new TreeMap<>());
        here.put(pod.uid(), new Pod(cluster, pod));
        if (here.size() > 1) {
            scheduler.after(LONG_ENOUGH, () -> serial.execute(() -> look(cluster, pod)));
        }
    }

    /** Releases the address of a pod that has ended or is terminating. */
    void left(String cluster, RunningPod pod) {
        users.computeIfPresent(place(cluster, pod), (place, here) -> {
            here.remove(pod.uid());
            return here.isEmpty() ? null : here;
        });
    }

    /** Drops the addresses of a cluster that is no longer watched. */
    void forget(String cluster) {
        users.values()
                .forEach(here -> here.values().removeIf(pod -> pod.cluster().equals(cluster)));
        users.values().removeIf(Map::isEmpty);
    }

    private void look(String cluster, RunningPod pod) {
        Map<String, Pod> here = users.getOrDefault(place(cluster, pod), Map.of());
        if (here.size() > 1 && here.containsKey(pod.uid())) {
            List<Pod> pods = here.values().stream()
                    .sorted(Comparator.comparing((Pod each) -> each.what().uid().equals(pod.uid()) ? 0 : 1))
                    .toList();
            alarm.accept(new PodEvent(
                    String.join("+", here.keySet()) + "/address-shared/" + pod.ip(),
                    cluster,
                    PodEvent.Kind.ADDRESS_SHARED,
                    scheduler.now(),
                    pods));
        }
    }

    private String place(String cluster, RunningPod pod) {
        // Cluster and network names cannot contain a space.
        return networks.getOrDefault(cluster, "cluster " + cluster) + " " + pod.ip();
    }
}
