package io.jenkins.plugins.greyrelease.simulator.controllers.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.jenkins.plugins.greyrelease.simulator.controllers.PodQueries;
import java.util.ArrayList;
import java.util.List;

/** The status that a kubelet reports for a pod. */
final class PodStatuses {

    /**
     * What is to be said.
     *
     * @param inits one for each init container of the pod, in its order
     * @param containers one for each container of the pod, in its order
     * @param ip the pod's address, or null before it has one
     * @param startedAt when the kubelet took it up
     * @param expired whether the kubelet has ended it, because its {@code activeDeadlineSeconds} were over
     */
    record Facts(List<One> inits, List<One> containers, String ip, String startedAt, boolean expired) {
        Facts {
            inits = List.copyOf(inits);
            containers = List.copyOf(containers);
        }
    }

    /**
     * One container.
     *
     * @param state what it is doing
     * @param reason of waiting, such as {@code ErrImagePull}
     * @param message in words
     * @param since when it began to run, crashed or ended
     * @param exitCode of one that has ended for good
     */
    record One(State state, String reason, String message, String since, int restarts, int exitCode) {
        One(State state, String reason, String message, String since, int restarts) {
            this(state, reason, message, since, restarts, 0);
        }

        /** Whether the containers after this init container need not wait for it. */
        private boolean isPast() {
            return succeeded() || state == State.READY;
        }

        private boolean succeeded() {
            return state == State.ENDED && exitCode == 0;
        }
    }

    /** What a container is doing. */
    enum State {
        WAITING,
        RUNNING,
        READY,
        /** Has ended with an error and waits for its next start. */
        CRASHED,
        /** Has ended and is not started again. */
        ENDED
    }

    private PodStatuses() {}

    /** The status of {@code pod}; times of transition of conditions that stay are kept. */
    static PodStatus of(Pod pod, Facts facts, String now) {
        boolean containersReady = facts.containers.stream().allMatch(each -> each.state == State.READY);
        boolean initialized = facts.inits.stream().allMatch(One::isPast);
        List<PodCondition> conditions = new ArrayList<>(ReadinessGates.conditions(pod, containersReady, now));
        String open = ReadinessGates.open(pod, conditions);
        PodCondition scheduled = PodQueries.condition(pod, "PodScheduled");
        conditions.add(
                scheduled != null && "True".equals(scheduled.getStatus())
                        ? scheduled
                        : condition(pod, "PodScheduled", true, now));
        conditions.add(condition(pod, "Initialized", initialized, now));
        conditions.add(condition(pod, "ContainersReady", containersReady, now));
        PodCondition ready = condition(pod, "Ready", containersReady && open.isEmpty(), now);
        if (containersReady && !open.isEmpty()) {
            ready.setReason("ReadinessGatesNotReady");
            ready.setMessage(open);
        }
        conditions.add(ready);
        List<ContainerStatus> inits = new ArrayList<>();
        for (int i = 0; i < facts.inits.size(); i++) {
            ContainerStatus init = status(pod.getSpec().getInitContainers().get(i), facts.inits.get(i), now);
            init.setReady(facts.inits.get(i).isPast());
            inits.add(init);
        }
        List<ContainerStatus> statuses = new ArrayList<>();
        for (int i = 0; i < facts.containers.size(); i++) {
            statuses.add(status(pod.getSpec().getContainers().get(i), facts.containers.get(i), now));
        }
        return new PodStatusBuilder()
                .withPhase(facts.expired ? "Failed" : phase(facts))
                .withReason(facts.expired ? "DeadlineExceeded" : null)
                .withMessage(facts.expired ? "Pod was active on the node longer than the specified deadline" : null)
                .withConditions(conditions)
                .withInitContainerStatuses(inits)
                .withContainerStatuses(statuses)
                .withPodIP(facts.ip)
                .withStartTime(facts.startedAt)
                .build();
    }

    private static String phase(Facts facts) {
        if (facts.containers.stream().allMatch(each -> each.state == State.ENDED)) {
            return facts.containers.stream().allMatch(One::succeeded) ? "Succeeded" : "Failed";
        }
        return facts.containers.stream().anyMatch(each -> each.state != State.WAITING) ? "Running" : "Pending";
    }

    private static PodCondition condition(Pod pod, String type, boolean holds, String now) {
        PodCondition before = PodQueries.condition(pod, type);
        String status = holds ? "True" : "False";
        boolean same = before != null && status.equals(before.getStatus());
        PodConditionBuilder condition = new PodConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withLastTransitionTime(same ? before.getLastTransitionTime() : now);
        if (!holds) {
            boolean init = type.equals("Initialized");
            condition
                    .withReason(init ? "ContainersNotInitialized" : "ContainersNotReady")
                    .withMessage(init ? "containers with incomplete status" : "containers with unready status");
        }
        return condition.build();
    }

    private static ContainerStatus status(Container container, One one, String now) {
        boolean runs = one.state == State.RUNNING || one.state == State.READY;
        ContainerStatusBuilder status = new ContainerStatusBuilder()
                .withName(container.getName())
                .withImage(container.getImage())
                .withReady(one.state == State.READY)
                .withStarted(runs)
                .withRestartCount(one.restarts)
                .withState(state(one));
        if (one.state == State.CRASHED) {
            status.withNewLastState()
                    .withNewTerminated()
                    .withExitCode(1)
                    .withReason("Error")
                    .withFinishedAt(now)
                    .endTerminated()
                    .endLastState();
        }
        return status.build();
    }

    private static ContainerState state(One one) {
        return switch (one.state) {
            case RUNNING, READY ->
                new ContainerStateBuilder()
                        .withNewRunning()
                        .withStartedAt(one.since)
                        .endRunning()
                        .build();
            case ENDED ->
                new ContainerStateBuilder()
                        .withNewTerminated()
                        .withExitCode(one.exitCode)
                        .withReason(one.reason)
                        .withMessage(one.message.isEmpty() ? null : one.message)
                        .withFinishedAt(one.since)
                        .endTerminated()
                        .build();
            case WAITING, CRASHED ->
                new ContainerStateBuilder()
                        .withNewWaiting()
                        .withReason(one.reason)
                        .withMessage(one.message)
                        .endWaiting()
                        .build();
        };
    }
}
