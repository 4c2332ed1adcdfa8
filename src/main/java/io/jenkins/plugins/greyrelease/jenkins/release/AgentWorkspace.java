package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.FilePath;
import hudson.Launcher;
import hudson.model.Computer;
import hudson.slaves.WorkspaceList;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.ProgramHost;
import io.jenkins.plugins.greyrelease.deploy.ProgramRun;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.runtime.Machine;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs Helm and scripts in the workspace of a run.
 *
 * @param sensitive the names of the variables that hold credentials
 */
public record AgentWorkspace(
        FilePath workspace, Launcher launcher, Map<String, String> environment, Set<String> sensitive)
        implements ProgramHost {

    /** The system property that allows a workspace on the built-in node. */
    static final String ALLOW_BUILT_IN_NODE = "io.jenkins.plugins.greyrelease.allowCommandsOnBuiltInNode";

    private static final int MAX_PATTERN_LENGTH = 200;

    /** Finds the workspace again for each call, because the agent can have reconnected. */
    public interface Lookup {
        AgentWorkspace find() throws IOException, InterruptedException;
    }

    /** Implements {@link RunCallbacks#runProgram}. */
    public static CompletableFuture<Programs.Exit> run(Lookup lookup, Programs.Call call, Consumer<String> log) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        AgentWorkspace host = lookup.find();
                        requireAgent(host.workspace().isRemote());
                        return host.masked(ProgramRun.run(call, host, log));
                    } catch (IOException | InterruptedException e) {
                        throw new CompletionException(e);
                    }
                },
                Computer.threadPoolForRemoting);
    }

    static void requireAgent(boolean isRemote) {
        if (!isRemote && !Boolean.getBoolean(ALLOW_BUILT_IN_NODE)) {
            throw DeployException.failed(
                    "Helm and deploy commands do not run on the built-in node, because they could read the controller's credentials."
                            + " Run the job on an agent, or ask an administrator to set the system property "
                            + ALLOW_BUILT_IN_NODE + "=true");
        }
    }

    /** Errors also appear on pages and in notifications, where Jenkins does not mask credentials. */
    Programs.Exit masked(Programs.Exit exit) {
        // Long values such as keys are matched literally, because their patterns would be too deep.
        Map<Boolean, List<String>> byIsLong = sensitive.stream()
                .map(environment::get)
                .filter(Objects::nonNull)
                .collect(Collectors.partitioningBy(value -> value.length() > MAX_PATTERN_LENGTH));
        String errors = exit.errors();
        for (String value : byIsLong.get(true)) {
            errors = errors.replace(value, Redaction.HIDDEN);
        }
        Redaction credentials = Redaction.of(List.of()).and(byIsLong.get(false));
        return new Programs.Exit(exit.code(), exit.output(), credentials.apply(errors));
    }

    @Override
    public Machine machine(Map<String, String> variables) {
        Map<String, String> all = new TreeMap<>(environment);
        all.putAll(variables);
        return new AgentMachine(launcher, workspace, all);
    }

    /** Uses the directory next to the workspace, because containers also mount that directory. */
    @Override
    public String createDirectory() throws IOException, InterruptedException {
        FilePath parent = Objects.requireNonNullElse(WorkspaceList.tempDir(workspace), workspace);
        workspace.mkdirs();
        parent.mkdirs();
        FilePath directory = parent.createTempDir("grey-program", null);
        directory.chmod(0700);
        return directory.getRemote();
    }

    @Override
    public void write(String path, String text) throws IOException, InterruptedException {
        workspace.child(path).write(text, "UTF-8");
    }

    @Override
    public void delete(String directory) throws IOException, InterruptedException {
        workspace.child(directory).deleteRecursive();
    }

    /** Omits the environment, because it contains credentials. */
    @Override
    public String toString() {
        return "workspace " + workspace;
    }
}
