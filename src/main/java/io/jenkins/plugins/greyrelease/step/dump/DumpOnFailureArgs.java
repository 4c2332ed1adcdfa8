package io.jenkins.plugins.greyrelease.step.dump;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.APP;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.CLUSTERS;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.FAIL_ON_UNSTABLE;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpEdit;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpLimits;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpVolume;
import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.ProposedRelease;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.pod.PodExecArgs;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The arguments of {@code dumpOnFailure}.
 *
 * @param clusters names or {@code label:value}, in order; if empty, all clusters that run the app
 * @param release the arguments for the {@code canaryBatch} call that releases the edit
 */
public record DumpOnFailureArgs(
        String namespace, String deployment, List<String> clusters, DumpEdit edit, Map<String, Object> release)
        implements StepTask {

    static final Parameter<String> CONTAINER = Parameter.text("container", "Container")
            .ifAbsent("the app's main container, or all containers with 'remove'")
            .help("Name of the container that gets the hook.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);

    static final Parameter<List<String>> COMMAND = Parameter.texts("command", "Dump command")
            .ifAbsent("a thread dump of the container's JVMs")
            .help("Command whose standard output is the dump. A string is run with 'sh' in the container. A list is"
                    + " run directly, as a program and its arguments. Do not put secrets in the command.")
            .parsedBy(PodExecArgs::parseCommand);

    static final Parameter<String> PROCESS = Parameter.text("process", "JVM process")
            .ifAbsent("all JVMs in the container")
            .help("Limits the thread dump to JVMs whose command line contains this text, such as 'cart.jar'.")
            .matching(Pattern.compile("[!-~]{1,200}"), "must be up to 200 ASCII characters without spaces");

    static final Parameter<List<String>> HEALTH_CHECK = Parameter.texts("healthCheck", "Health check")
            .ifAbsent("the container's liveness probe")
            .help("Command that fails if the container is unhealthy, as a string or a list like 'command'.")
            .parsedBy(PodExecArgs::parseCommand);

    static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "Timeout")
            .ifAbsent("10 seconds more than the probe's timeout, or less if the grace period is short")
            .help("Maximum time for the health check and the dump together.")
            .check(time -> time.toSeconds() >= 4 && time.compareTo(Duration.ofHours(1)) <= 0, "must be from 4s to 1h");

    static final Parameter<Integer> MAX_SIZE = Parameter.integer("maxSize", "Size limit (MiB)", 1, 4095)
            .byDefault(8)
            .help("Maximum size of one dump, in MiB. A larger dump is truncated.");

    static final Parameter<Integer> KEEP = Parameter.integer("keep", "Dumps to keep", 1, 20)
            .byDefault(3)
            .help("Number of dumps to keep for the container. A new dump replaces the oldest one.");

    static final Parameter<String> MOUNT_PATH = Parameter.text("mountPath", "Dump directory")
            .byDefault("/" + DumpVolume.NAME)
            .help("Directory in the container at which the volume for the dumps is mounted.")
            .matching(
                    Pattern.compile("(?=.{1,200}$)(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+"),
                    "must be an absolute path of letters, digits, '_', '.' and '-', such as '/var/dumps'");

    static final Parameter<Boolean> REMOVE = Parameter.flag("remove", "Remove the hook")
            .help("Whether to remove the hook and its volume instead of adding them.");

    static final Parameter<List<BatchSize>> BATCHES =
            ProposedRelease.BATCHES.help("Batch sizes of the release that adds or removes the hook.");

    public static final StepSpec SPEC = StepSpec.of("dumpOnFailure", "save a dump before a restart")
            .help("Releases a preStop hook that saves a dump, such as a JVM thread dump, before an unhealthy container"
                    + " restarts. The step's optional block runs after each batch to check that batch.")
            .parameters(
                    APP,
                    NAMESPACE,
                    CLUSTERS,
                    CONTAINER,
                    COMMAND,
                    PROCESS,
                    HEALTH_CHECK,
                    TIMEOUT,
                    MAX_SIZE,
                    KEEP,
                    MOUNT_PATH,
                    REMOVE,
                    BATCHES,
                    FAIL_ON_UNSTABLE)
            .first(NAMESPACE, CLUSTERS, COMMAND, REMOVE)
            .block(StepSpec.Block.OPTIONAL);

    public DumpOnFailureArgs {
        clusters = List.copyOf(clusters);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static DumpOnFailureArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        String app = reader.get(APP);
        String namespace = reader.get(NAMESPACE);
        List<String> clusters = reader.get(CLUSTERS);
        DumpEdit edit = edit(reader);
        reader.get(BATCHES);
        reader.get(FAIL_ON_UNSTABLE);
        reader.end();
        Map<String, Object> patch = new LinkedHashMap<>(Map.of(SPEC.name(), new LinkedHashMap<>(given)));
        return new DumpOnFailureArgs(namespace, app, clusters, edit, ProposedRelease.of(reader, app, patch));
    }

    private static DumpEdit edit(ArgumentReader reader) {
        Optional<String> container = reader.find(CONTAINER);
        DumpEdit.Add add = new DumpEdit.Add(
                container,
                new DumpEdit.Commands(reader.get(HEALTH_CHECK), reader.get(COMMAND), reader.get(PROCESS), false),
                reader.find(TIMEOUT).map(time -> (int) time.toSeconds()),
                new DumpLimits(reader.get(MAX_SIZE), reader.get(KEEP)),
                reader.get(MOUNT_PATH));
        if (reader.has(PROCESS) && reader.has(COMMAND)) {
            reader.misplaced(PROCESS, "applies only to the JVM thread dump, and cannot be combined with {0}", COMMAND);
        }
        // The other settings are accepted with 'remove', so that a build parameter can switch the hook on and off.
        return reader.get(REMOVE) ? new DumpEdit.Remove(container) : add;
    }

    @Override
    public Optional<Map<String, Object>> canaryBatch() {
        return Optional.of(release);
    }

    @Override
    public Optional<String> app() {
        return Optional.of(deployment);
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return ClusterChoice.running(fleet, clusters, namespace, deployment);
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        throw new IllegalStateException(SPEC.name() + " always runs as the release that canaryBatch() describes");
    }
}
