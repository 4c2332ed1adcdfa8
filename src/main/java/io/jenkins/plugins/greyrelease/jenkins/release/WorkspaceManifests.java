package io.jenkins.plugins.greyrelease.jenkins.release;

import hudson.EnvVars;
import hudson.FilePath;
import hudson.Launcher;
import hudson.remoting.VirtualChannel;
import io.jenkins.plugins.greyrelease.manifest.Kustomize;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import jenkins.agents.ControllerToAgentFileCallable;

/**
 * Reads or renders the manifests of a release on the machine that has the run's workspace. The methods block.
 *
 * @param launcher starts programs on that machine, inside any container that encloses the step
 * @param environment the environment variables of the step
 */
public record WorkspaceManifests(FilePath workspace, Launcher launcher, EnvVars environment) {
    /** @throws RefusedException with a message for the user if the manifests cannot be read or are invalid */
    public ManifestSet read(ManifestSource source) {
        String path = source.path();
        try {
            for (String each : source.paths()) {
                if (!workspace.child(each).exists()) {
                    throw new RefusedException("file or directory '" + each + "' does not exist in the workspace");
                }
            }
            if (!source.isKustomization()) {
                return source.parse(workspace.act(new Reading(source.paths())));
            }
            FilePath directory = workspace.child(path);
            if (!directory.isDirectory()) {
                throw Kustomize.notADirectory(source);
            }
            return Kustomize.render(source, new AgentMachine(launcher, directory, environment));
        } catch (ManifestException e) {
            throw new RefusedException(e.getMessage());
        } catch (IOException | InterruptedException e) {
            throw new RefusedException("cannot read '" + path + "' from the workspace: " + e.getMessage());
        }
    }

    /** Reads the files on the agent, so that files above the size limit are never sent to the controller. */
    private record Reading(List<String> paths) implements ControllerToAgentFileCallable<SortedMap<String, String>> {
        private static final long serialVersionUID = 1L;

        @Override
        public SortedMap<String, String> invoke(File workspace, VirtualChannel channel) throws IOException {
            return ManifestFiles.read(paths, workspace.toPath()::resolve);
        }
    }
}
