package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.ApiTimes;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.apiserver.SimulatedApi;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

/** What the lives of all pods of a cluster share: clock, images on the nodes, addresses. */
final class KubeletHost {
    private static final int JITTER_MILLIS = 400;

    private final SimulatedApi api;
    private final Scheduler time;
    private final RandomGenerator random;
    private final ImageBehaviours images;
    /** When each node has (or will have) an image. */
    private final Map<String, Duration> onNode = new TreeMap<>();

    private int addresses;
    private ToDoubleFunction<Pod> loads = pod -> 1;

    KubeletHost(SimulatedApi api, Scheduler time, RandomGenerator random, ImageBehaviours images) {
        this.api = api;
        this.time = time;
        this.random = random;
        this.images = images;
    }

    SimulatedApi api() {
        return api;
    }

    Scheduler time() {
        return time;
    }

    ImageBehaviours images() {
        return images;
    }

    void loads(ToDoubleFunction<Pod> others) {
        loads = others;
    }

    /** See {@link Kubelet#loads}. */
    double load(Pod pod) {
        return loads.applyAsDouble(pod);
    }

    /** Now, to the second, as the API writes times. */
    String now() {
        return ApiTimes.text(time.now());
    }

    /**
     * Why the registry does not hand the image out; empty: it does, or nobody needs to ask. As the kubelet does, a
     * secret that is not there is passed over, and what comes of that is the registry's affair.
     */
    Optional<String> refusal(Pod pod, Container container, ImageBehaviour behaviour) {
        Duration there = onNode.get(PodQueries.node(pod) + " " + container.getImage());
        boolean cached = there != null && there.compareTo(time.elapsed()) <= 0;
        if (cached && !"Always".equals(container.getImagePullPolicy())) {
            return Optional.empty();
        }
        if (!behaviour.pullable()) {
            return Optional.of("not found");
        }
        return behaviour
                .secret()
                .filter(name -> !hasSecret(pod, name))
                .map(name -> "failed to authorize: 401 Unauthorized");
    }

    private boolean hasSecret(Pod pod, String name) {
        List<LocalObjectReference> named = pod.getSpec().getImagePullSecrets();
        return named != null
                && named.stream().anyMatch(each -> name.equals(each.getName()))
                && api.find(Kind.SECRET, pod.getMetadata().getNamespace(), name).isPresent();
    }

    /** What a kubelet says of the first of these that the pod's namespace does not have; empty if it has them all. */
    Optional<String> unmet(Pod pod, List<PodNeeds.Need> needs) {
        String namespace = pod.getMetadata().getNamespace();
        return needs.stream()
                .map(each ->
                        each.unmet(api.find(each.kind(), namespace, each.name()).orElse(null), namespace))
                .filter(each -> !each.isEmpty())
                .findFirst();
    }

    /** How long until the node has the image; two pods on a node wait for the same pull. */
    Duration pulled(String node, Container container, ImageBehaviour behaviour) {
        Duration now = time.elapsed();
        String key = node + " " + container.getImage();
        Duration there = onNode.get(key);
        if (there == null || "Always".equals(container.getImagePullPolicy()) && there.compareTo(now) <= 0) {
            // a pull of what is there already only asks the registry for the digest
            Duration pull = there == null ? behaviour.pull() : Duration.ofMillis(200);
            there = now.plus(pull);
            onNode.put(key, there);
        }
        Duration left = there.minus(now);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Up to 0.4 s: no two pods start alike. */
    Duration jitter() {
        return Duration.ofMillis(random.nextInt(JITTER_MILLIS));
    }

    /** A fresh address of a pod. */
    String address() {
        addresses++;
        return "10." + (addresses >> 16 & 255) + "." + (addresses >> 8 & 255) + "." + (addresses & 255);
    }
}
