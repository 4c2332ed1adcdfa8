package io.jenkins.plugins.greyrelease.pipeline.check;

/**
 * The names of internal steps that only a translated Declarative Pipeline calls. They are not valid identifiers, so a
 * Jenkinsfile cannot call them.
 */
public final class HiddenCalls {

    /** Evaluates variables in order and runs a block with them: {@code (Map name → block, block)}. */
    public static final String ENVIRONMENT = "environment { }";

    /** Installs tools for a block: {@code (Map kind → name, block)}. */
    public static final String TOOLS = "tools { }";

    /** Marks the enclosing stage as skipped: {@code (String reason)}. */
    public static final String SKIP = "skip stage";

    /** A condition that only a real build can decide: {@code (String condition)}, returns a boolean. */
    public static final String CONDITION = "when condition";

    /** The container of an agent: {@code (String what, block)}. */
    public static final String CONTAINER = "agent container";

    /** Builds or pulls the image of an agent: {@code (Map agentOptions)}. */
    public static final String IMAGE = "agent image";

    /** A command of the global {@code docker}: {@code (String command)}. */
    public static final String DOCKER = "docker command";

    /** Runs a translated Pipeline: {@code (Map model)}. This is a method, not a step. */
    public static final String DECLARATIVE = "run declarative";

    /** The prefix added to the name of a symbol call. The result is a method, not a step. */
    public static final String DESCRIPTION = "description of ";

    /** The key of a map that represents credentials. Its value is the credentials id. */
    public static final String CREDENTIALS = "credentials id";

    private HiddenCalls() {}
}
