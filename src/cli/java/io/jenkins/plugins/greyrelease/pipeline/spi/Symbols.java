package io.jenkins.plugins.greyrelease.pipeline.spi;

import java.util.Set;

/**
 * Jenkins symbols: calls that describe an object instead of running a step, such as {@code string(name: 'TAG')}. They
 * evaluate to maps that have the symbol name under {@link #KIND}.
 */
public final class Symbols {

    /** The key that holds the symbol name. */
    public static final String KIND = "$class";

    /** All known symbols. */
    public static final Set<String> ALL = Set.of(
            "string",
            "text",
            "booleanParam",
            "choice",
            "password",
            "credentials",
            "file",
            "run",
            "parameters",
            "usernamePassword",
            "usernameColonPassword",
            "sshUserPrivateKey",
            "certificate",
            "kubeconfigFile",
            "pipelineTriggers",
            "cron",
            "pollSCM",
            "upstream",
            "githubPush",
            "buildDiscarder",
            "logRotator",
            "disableConcurrentBuilds",
            "durabilityHint",
            "scmGit",
            "gitSCM",
            "nonresumable",
            "agent",
            "kubernetesAgent");

    private Symbols() {}
}
