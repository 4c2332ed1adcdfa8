package io.jenkins.plugins.greyrelease.deploy;

import java.time.Duration;
import java.util.List;

/**
 * A team's own shell commands.
 *
 * @param type {@code GITOPS} if the commands only commit, and a controller applies the commit later
 * @param undo empty if the team has no such command
 * @param workloads the other Deployments that the commands change
 */
public record DeployScripts(DeployTool.Type type, String apply, String undo, List<String> workloads, Duration timeout)
        implements DeployTool {

    public DeployScripts {
        workloads = List.copyOf(workloads);
    }

    /** Omits the commands, because they can contain secrets. */
    @Override
    public String toString() {
        return type.parameter();
    }
}
