package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The arguments of {@code podExec}.
 *
 * @param clusters names or {@code label:value}, in order; empty: all that run the app
 * @param deployment name of the app
 * @param command the program and its arguments
 * @param pods which pods
 * @param container its name; empty: the pod's default
 * @param limits of time, parallel pods and output
 * @param ignoresFailures whether the step succeeds although the command fails
 */
public record PodExecArgs(
        List<String> clusters,
        String namespace,
        String deployment,
        List<String> command,
        Which pods,
        Optional<String> container,
        Limits limits,
        boolean ignoresFailures)
        implements StepTask {
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}");

    /**
     * Runs the rest of the command as the user that is its first word, by whatever the image has. {@code setpriv} of
     * BusyBox cannot do it, so it is tried first.
     */
    private static final String AS_USER = """
            u=$1; shift
            if command -v su-exec >/dev/null 2>&1; then exec su-exec "$u" "$@"; fi
            g=$(id -g "$u") || exit 126
            if setpriv --reuid="$u" --regid="$g" --init-groups true 2>/dev/null; then
              exec setpriv --reuid="$u" --regid="$g" --init-groups "$@"
            fi
            if command -v runuser >/dev/null 2>&1; then exec runuser -u "$u" -- "$@"; fi
            echo "cannot run it as $u: the image has no su-exec, setpriv or runuser" >&2
            exit 126
            """;

    public PodExecArgs {
        clusters = List.copyOf(clusters);
        command = List.copyOf(command);
    }

    /**
     * Which pods of the app.
     *
     * @param image tag, name with tag, or the whole reference; empty: any
     */
    record Which(Optional<String> image, LabelSelector selector) {}

    /** @param output bytes that are kept for each pod */
    record Limits(Duration time, int parallel, int output) {}

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static PodExecArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(PodExecSpec.POD_EXEC, given);
        Duration time = reader.duration("timeout").orElse(Duration.ofMinutes(1));
        if (time.isZero() || time.compareTo(Duration.ofHours(1)) > 0) {
            reader.bad("timeout", "must be from 1s to 1h");
        }
        Optional<String> user = Optional.of(reader.text("asUser", "", USER, "must be a user's name or number"))
                .filter(name -> !name.isEmpty());
        List<String> words = words(reader);
        PodExecArgs args = new PodExecArgs(
                reader.texts("clusters"),
                reader.text("namespace", "default", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED),
                reader.text("app", "", NamePatterns.NAME, NamePatterns.NAME_ALLOWED),
                user.map(name -> as(name, words)).orElse(words),
                new Which(reader.text("image"), reader.selector("podSelector")),
                Optional.of(reader.text("container", "", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED))
                        .filter(name -> !name.isEmpty()),
                new Limits(
                        time,
                        reader.integer("maxParallel", 10, 1, 100),
                        reader.integer("maxOutput", 64, 1, 10_000) * 1000),
                reader.choice("onFailure", OnFailure.FAIL, List.of(OnFailure.values())) == OnFailure.IGNORE);
        reader.end();
        return args;
    }

    /** The words of {@code onFailure}. */
    private enum OnFailure {
        FAIL,
        IGNORE
    }

    /** As they were given: blanks in arguments may have a meaning. */
    private static List<String> words(ArgumentReader reader) {
        Object command = reader.value("command");
        if (!(command instanceof Collection<?> many)) {
            return reader.text("command").map(text -> List.of("sh", "-c", text)).orElse(List.of());
        }
        if (many.isEmpty() || many.stream().anyMatch(word -> word instanceof Collection || word instanceof Map)) {
            reader.bad("command", "must be a text, or a list of a program and its arguments");
        }
        return many.stream().map(String::valueOf).toList();
    }

    private static List<String> as(String user, List<String> words) {
        List<String> all = new ArrayList<>(List.of("sh", "-c", AS_USER, "sh", user));
        all.addAll(words);
        return all;
    }

    @Override
    public boolean isCheck() {
        return !ignoresFailures;
    }

    @Override
    public Optional<String> app() {
        return Optional.of(deployment);
    }

    @Override
    public boolean runsCommands() {
        return true;
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return ClusterChoice.running(fleet, clusters, namespace, deployment)
                .thenApply(members -> ClusterChoice.allowing(members, namespace));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new PodExecRun(host, this, members);
    }

    /** The container of a pod that the command is for. */
    String container(Pod pod) {
        return container.orElseGet(() -> declaredDefault(pod)
                .orElse(pod.getSpec().getContainers().get(0))
                .getName());
    }

    /** The container that the pod's annotation names as its default. */
    static Optional<Container> declaredDefault(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(all -> all.get("kubectl.kubernetes.io/default-container"))
                .flatMap(name -> pod.getSpec().getContainers().stream()
                        .filter(each -> each.getName().equals(name))
                        .findFirst());
    }

    /**
     * Whether the command is to run in this pod.
     *
     * @throws io.jenkins.plugins.greyrelease.step.RefusedException if {@code image} is ambiguous for the pod
     */
    boolean selects(Pod pod) {
        return Selector.matches(pods.selector(), pod.getMetadata().getLabels())
                && pods.image()
                        .map(image -> new PodImageFilter(image, deployment).matches(pod, container(pod)))
                        .orElse(true);
    }
}
