package io.jenkins.plugins.greyrelease.deploy;

import java.time.Duration;
import java.util.Locale;

/** The tool that applies a new version while a release holds the workloads. */
public sealed interface DeployTool permits HelmChart, DeployScripts {

    Duration DEFAULT_TIMEOUT = Duration.ofMinutes(5);

    /** The kinds of tools. The names are stored in clusters. */
    enum Type {
        HELM,
        DEPLOY,
        GITOPS;

        /** The name of the step parameter. */
        public String parameter() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Type type();

    /** The maximum time for one command. */
    Duration timeout();
}
