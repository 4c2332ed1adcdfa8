package io.jenkins.plugins.greyrelease.step.pod;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.APP;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.CLUSTERS;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.POD_SELECTOR;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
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
 * @param clusters names or {@code label:value}, in order; if empty, all clusters that run the app
 * @param deployment the app's name
 * @param command the program and its arguments
 * @param pods selects the pods
 * @param container the container's name, or empty for the pod's default
 * @param limits the limits for time, parallelism and output
 * @param ignoresFailures whether the step succeeds even if the command fails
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
    static final Parameter<List<String>> COMMAND = Parameter.texts("command", "Command")
            .required()
            .help("Command to run in each pod. A string is run with 'sh' in the container. A"
                    + " list is run directly, as a program and its arguments.")
            .parsedBy(PodExecArgs::parseCommand);
    static final Parameter<String> IMAGE = Parameter.text("image", "Image")
            .ifAbsent("all versions")
            .help("Limits the step to pods that run this image. A tag alone, such as '2.0',"
                    + " matches only the app's own image. To match any image in the pod, specify"
                    + " the image name and tag, or the full image reference.");
    static final Parameter<String> CONTAINER = Parameter.text("container", "Container")
            .ifAbsent("the pod's default container, or otherwise its first container")
            .help("Name of the container in which the command runs.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
    static final Parameter<String> AS_USER = Parameter.text("asUser", "User")
            .ifAbsent("the container's user")
            .help("User to run the command as. The image must contain su-exec, setpriv or runuser.")
            .matching(Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}"), "must be a user name or a numeric user ID");
    static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "Timeout")
            .byDefault("1m")
            .help("Maximum time that the command is allowed to run in each pod.")
            .check(time -> !time.isZero() && time.compareTo(Duration.ofHours(1)) <= 0, "must be from 1s to 1h");
    static final Parameter<Integer> MAX_PARALLEL = Parameter.integer("maxParallel", "Parallel pods", 1, 100)
            .byDefault(10)
            .help("Maximum number of pods in which the command runs at the same time.");
    static final Parameter<Integer> MAX_OUTPUT = Parameter.integer("maxOutput", "Output limit (kilobytes)", 1, 10_000)
            .byDefault(64)
            .help("Maximum amount of output to keep for each pod, in kilobytes.");
    static final Parameter<OnFailure> ON_FAILURE = Parameter.choice("onFailure", "On failure", OnFailure.class)
            .help(
                    "Action if the command fails in a pod: 'fail' (fail the step) or 'ignore' (only return the exit codes).");

    public static final StepSpec SPEC = StepSpec.of("podExec", "run a command in pods")
            .help("Runs a command in all pods of an app, or only in the" + " pods of one version, across all clusters.")
            .parameters(
                    APP,
                    COMMAND,
                    NAMESPACE,
                    CLUSTERS,
                    IMAGE,
                    POD_SELECTOR,
                    CONTAINER,
                    AS_USER,
                    TIMEOUT,
                    MAX_PARALLEL,
                    MAX_OUTPUT,
                    ON_FAILURE)
            .first(NAMESPACE, CLUSTERS, IMAGE);

    /**
     * A shell script that runs a command as the user given in the first argument. The script uses su-exec, setpriv or
     * runuser, whichever the image has. It tests {@code setpriv} before using it, because the BusyBox version of
     * {@code setpriv} cannot switch users.
     */
    private static final String SWITCH_USER = """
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
     * Selects pods of the app.
     *
     * @param image a tag, a name with a tag, or a full reference; empty for any image
     */
    record Which(Optional<String> image, LabelSelector selector) {}

    /** @param output the number of output bytes kept for each pod */
    record Limits(Duration time, int parallel, int output) {}

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static PodExecArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        Duration time = reader.get(TIMEOUT);
        Optional<String> user = reader.find(AS_USER);
        List<String> commandLine = reader.get(COMMAND);
        PodExecArgs args = new PodExecArgs(
                reader.get(CLUSTERS),
                reader.get(NAMESPACE),
                reader.get(APP),
                user.map(name -> runAs(name, commandLine)).orElse(commandLine),
                new Which(reader.find(IMAGE), reader.get(POD_SELECTOR)),
                reader.find(CONTAINER),
                new Limits(time, reader.get(MAX_PARALLEL), reader.get(MAX_OUTPUT) * 1000),
                reader.get(ON_FAILURE) == OnFailure.IGNORE);
        reader.end();
        return args;
    }

    /** The allowed values of {@code onFailure}. */
    private enum OnFailure {
        FAIL,
        IGNORE
    }

    /** Parses the command. List items are not trimmed, because spaces in arguments may be significant. */
    public static List<String> parseCommand(Argument argument) {
        Object command = argument.value();
        if (!(command instanceof Collection<?> items)) {
            return argument.text().map(text -> List.of("sh", "-c", text)).orElse(List.of());
        }
        if (items.isEmpty() || items.stream().anyMatch(word -> word instanceof Collection || word instanceof Map)) {
            argument.bad("must be a string, or a list of a program and its arguments");
        }
        return items.stream().map(String::valueOf).toList();
    }

    private static List<String> runAs(String user, List<String> commandLine) {
        List<String> all = new ArrayList<>(List.of("sh", "-c", SWITCH_USER, "sh", user));
        all.addAll(commandLine);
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

    /** Returns the name of the container in which the command runs. */
    String container(Pod pod) {
        return container.orElseGet(() -> declaredDefault(pod)
                .orElse(pod.getSpec().getContainers().get(0))
                .getName());
    }

    /** Returns the container named in the pod's default-container annotation, if any. */
    static Optional<Container> declaredDefault(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(all -> all.get("kubectl.kubernetes.io/default-container"))
                .flatMap(name -> pod.getSpec().getContainers().stream()
                        .filter(each -> each.getName().equals(name))
                        .findFirst());
    }

    /**
     * Whether the command should run in this pod.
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
