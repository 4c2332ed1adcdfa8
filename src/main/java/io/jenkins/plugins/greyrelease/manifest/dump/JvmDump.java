package io.jenkins.plugins.greyrelease.manifest.dump;

/** The preset that prints the threads of the JVMs in a container. */
final class JvmDump {
    private static final String SCRIPT = ShellText.script("jvm.sh");

    /** The time that is left for SIGQUIT if jcmd does not respond. */
    private static final int FALLBACK_SECONDS = 2;

    private JvmDump() {}

    /**
     * @param seconds the time that is available for the dump
     * @param process a text in the command line of the JVM, or an empty string for all JVMs
     */
    static String command(int seconds, String process) {
        return SCRIPT + "threads " + Math.max(1, seconds - FALLBACK_SECONDS) + " " + ShellText.quoted(process);
    }

    static boolean isCommand(String command) {
        return command.startsWith("threads() {");
    }
}
