package io.jenkins.plugins.greyrelease.cli.dump;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpHook;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpVolume;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.step.pod.ExecPods;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A pod that has the dump volume. */
public record DumpPod(Cluster cluster, Pod pod) {
    static final int MAX_OUTPUT = 8 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Pattern LINE = Pattern.compile(" *([0-9]{1,18}) (" + DumpFile.SAFE_NAME + ")");

    /** The hook creates neither links nor other names. A name with a newline could imitate a second file. */
    private static final String LIST = """
            for f in *; do
              case $f in *[!A-Za-z0-9._-]*) continue ;; esac
              if [ -f "$f" ] && [ ! -L "$f" ]; then size=$(wc -c <"./$f") && echo "$size $f" || exit; fi
            done""";

    public String name() {
        return pod.getMetadata().getName();
    }

    public String describe() {
        return "pod " + name() + " in cluster " + cluster.name();
    }

    /** The containers that mount the volume. Those with the hook come first, because they have a shell. */
    private Stream<Container> mounting() {
        return Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .filter(each -> DumpVolume.directory(each).isPresent())
                .sorted(Comparator.comparing(each -> DumpHook.of(each).isEmpty()));
    }

    /** Whether the pod has the volume, and is not still waiting for its containers to start for the first time. */
    boolean canHaveDumps() {
        return mounting()
                .anyMatch(each -> ExecPods.runs(pod, each.getName())
                        || status(each)
                                .filter(status -> status.getRestartCount() > 0
                                        || status.getLastState() != null
                                                && status.getLastState().getTerminated() != null)
                                .isPresent());
    }

    private Optional<ContainerStatus> status(Container container) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(each -> each.getName().equals(container.getName()))
                .findFirst();
    }

    /** Lists the files in the volume, in the order of their names. */
    CompletableFuture<List<DumpFile>> files() {
        return run(LIST).thenApply(output -> output.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new DumpFile(this, line.group(2), Long.parseLong(line.group(1))))
                .sorted(Comparator.comparing(DumpFile::name))
                .toList());
    }

    /** Runs a script in the volume's directory, and returns its complete output. */
    CompletableFuture<String> run(String script, String... arguments) {
        Optional<Container> running =
                mounting().filter(each -> ExecPods.runs(pod, each.getName())).findFirst();
        if (running.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException(notRunning()));
        }
        List<String> words = new ArrayList<>(List.of(
                "sh",
                "-c",
                "cd \"$0\" || exit\n" + script,
                DumpVolume.directory(running.get()).orElseThrow()));
        words.addAll(List.of(arguments));
        String container = running.get().getName();
        return cluster.exec(
                        new PodCommand(pod.getMetadata().getNamespace(), name(), container, words, MAX_OUTPUT, TIMEOUT))
                .thenCompose(result -> result.exitCode() == 0 && !result.truncated()
                        ? CompletableFuture.completedFuture(result.output())
                        : CompletableFuture.failedFuture(new IOException("the command in container " + container
                                + (result.truncated()
                                        ? " printed too much"
                                        : " exited with code " + result.exitCode() + ": "
                                                + Printable.line(result.errors()
                                                        .lines()
                                                        .findFirst()
                                                        .orElse(""))))));
    }

    private String notRunning() {
        Container container = mounting().findFirst().orElseThrow();
        String reason = status(container)
                .map(ContainerStatus::getState)
                .map(ContainerState::getWaiting)
                .map(ContainerStateWaiting::getReason)
                .map(text -> " (" + Printable.line(text) + ")")
                .orElse("");
        return "container " + container.getName() + " is not running" + reason + ", and no other running container"
                + " mounts the volume " + DumpVolume.NAME + ". The dumps remain in the pod. Run the command again when"
                + " the container has restarted, and do not delete the pod";
    }
}
