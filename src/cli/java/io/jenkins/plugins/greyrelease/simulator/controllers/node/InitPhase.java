package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.PodNeeds;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.PodStatuses.One;
import io.jenkins.plugins.greyrelease.simulator.controllers.node.PodStatuses.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Simulates a pod's init containers, which run in sequence before its main containers start. Sidecars (restartPolicy
 * Always) keep running afterwards.
 */
final class InitPhase {
    private static final Duration EACH = Duration.ofSeconds(1);
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);
    private static final One TO_COME = new One(State.WAITING, "PodInitializing", null, null, 0);

    /**
     * The progress of the init containers.
     *
     * @param containers the state of each init container, in the pod's order
     * @param done whether the main containers may start
     * @param until the delay until the next step or retry
     */
    record Progress(List<One> containers, boolean done, Duration until) {
        Progress {
            containers = List.copyOf(containers);
        }
    }

    private InitPhase() {}

    /** The states before the first init container has started. */
    static List<One> ahead(Pod pod) {
        return pod.getSpec().getInitContainers().stream().map(each -> TO_COME).toList();
    }

    /**
     * @param failures how often an init container of this pod has failed
     */
    static Progress of(KubeletHost host, Pod pod, int failures) {
        List<Container> all = pod.getSpec().getInitContainers();
        List<One> states = new ArrayList<>();
        boolean broken = pod.getSpec().getContainers().stream()
                .anyMatch(each -> host.images().of(each.getImage()).initFails());
        for (Container each : all) {
            boolean stays = "Always".equals(each.getRestartPolicy());
            Optional<String> unmet = host.unmet(pod, PodNeeds.of(each));
            Optional<One> trouble = unmet.map(why -> new One(State.WAITING, "CreateContainerConfigError", why, null, 0))
                    .or(() -> host.refusal(pod, each, host.images().of(each.getImage()))
                            .map(why -> new One(
                                    State.WAITING,
                                    "ErrImagePull",
                                    "Failed to pull image \"" + each.getImage() + "\": " + why,
                                    null,
                                    0)));
            if (trouble.isEmpty() && broken && !stays) {
                Duration wait = PodTimes.backOff(failures + 1);
                String what = "back-off " + wait.toSeconds() + "s restarting failed container=" + each.getName();
                states.add(new One(State.CRASHED, "CrashLoopBackOff", what, host.now(), failures));
                return stuck(all, states, wait.plus(EACH));
            }
            if (trouble.isPresent()) {
                states.add(trouble.get());
                return stuck(all, states, LOOK_AGAIN);
            }
            states.add(
                    stays
                            ? new One(State.READY, null, null, host.now(), 0)
                            : new One(State.ENDED, "Completed", "", host.now(), 0));
        }
        return new Progress(states, true, EACH.multipliedBy(all.size()));
    }

    private static Progress stuck(List<Container> all, List<One> states, Duration again) {
        while (states.size() < all.size()) {
            states.add(TO_COME);
        }
        return new Progress(states, false, again);
    }
}
