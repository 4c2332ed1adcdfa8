package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.deploy.ToolParameters;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Builds the follow-up command lines that are suggested to the user. */
public final class ResumeHint {
    /** The options that select clusters. */
    static final List<String> CLUSTER_OPTIONS =
            List.of("--fleet", "--context", "--kubeconfig", "--credentials", "--clusters");

    private static final List<String> FLEET = CLUSTER_OPTIONS.stream()
            .filter(option -> !option.equals("--clusters"))
            .toList();

    private static final List<String> KEPT = Stream.concat(
                    CLUSTER_OPTIONS.stream(), Stream.of("--check", "--ask", "--yes"))
            .toList();

    /** The commands that end a release without running its remaining batches as planned. */
    private static final List<String> OVERRIDING_COMMANDS = List.of("promote", "rollback", "abort");

    /** Replaces a value that can contain secrets, because hints appear in logs and reports. */
    private static final String SAME_VALUE = "<the same value>";

    private ResumeHint() {}

    /**
     * Returns the command line that continues the work of the given command, with the same clusters and the same check.
     * For {@code promote}, {@code rollback} and {@code abort}, the result repeats that command. For any other command,
     * the result is {@code grey resume}.
     */
    public static String resumeCommand(CommandSpec spec, String app) {
        if (OVERRIDING_COMMANDS.contains(spec.name())) {
            return String.join(" ", commandLine(spec, spec.name(), app, CLUSTER_OPTIONS));
        }
        List<String> arguments = commandLine(spec, "resume", app, KEPT);
        if (!arguments.contains("--check") && !arguments.contains("--ask")) {
            arguments.add("--no-check");
        }
        return String.join(" ", arguments);
    }

    /**
     * Whether {@code grey resume} can take the release over. It cannot if the release was read from files, because the
     * release record has only their hash.
     */
    public static boolean isResumable(ReleaseSpec release) {
        return release.change() instanceof ReleaseSpec.Change.Image || release.isRollback();
    }

    /** Returns the command line that continues a release that the given command has started. */
    public static String resumeCommand(CommandSpec spec, String app, ReleaseSpec release) {
        if (isResumable(release) || !spec.name().equals("run")) {
            return resumeCommand(spec, app);
        }
        List<String> shown = new ArrayList<>(List.of("grey"));
        String previous = "";
        for (String argument : spec.commandLine().getParseResult().originalArgs()) {
            String[] pair = argument.split("=", 2);
            if (isConfidential(previous, argument)) {
                shown.add(SAME_VALUE);
            } else if (pair.length == 2 && isConfidential(pair[0], pair[1])) {
                shown.add(pair[0] + " " + SAME_VALUE);
            } else {
                shown.add(quoted(argument));
            }
            previous = argument;
        }
        return String.join(" ", shown);
    }

    private static boolean isConfidential(String option, String value) {
        return option.startsWith("--") && ToolParameters.isConfidential(option.substring(2), value);
    }

    /**
     * Returns the command line that resumes a release without running its Jenkinsfile. The command uses {@code --ask}
     * in place of the Jenkinsfile's check block.
     *
     * @param clusters the release's clusters, which distinguish it from other releases of the app; empty if the app has
     *     only this release
     */
    public static String resumeAlone(CommandSpec spec, String app, List<String> clusters) {
        return String.join(" ", commandLine(spec, "resume", app, FLEET))
                + (clusters.isEmpty() ? "" : " --clusters " + quoted(String.join(",", clusters))) + " --ask";
    }

    /** Returns the command line that rolls an app back to its previous version in the same clusters. */
    public static String earlier(CommandSpec spec, String app) {
        return String.join(" ", commandLine(spec, "run", app, CLUSTER_OPTIONS)) + " --earlier";
    }

    /** Returns the command line that undoes the app's last release in the same clusters. */
    public static String undo(CommandSpec spec, String app) {
        return String.join(" ", commandLine(spec, "undo", app, CLUSTER_OPTIONS));
    }

    private static List<String> commandLine(CommandSpec spec, String command, String app, List<String> kept) {
        List<String> arguments = new ArrayList<>(List.of("grey", command, "--app", app));
        arguments.addAll(given(spec, kept));
        return arguments;
    }

    /**
     * Returns the fleet options of the given command, without {@code --clusters}. Use this method when the suggested
     * command line selects its own clusters.
     */
    public static List<String> fleet(CommandSpec spec) {
        return given(spec, FLEET);
    }

    private static List<String> given(CommandSpec spec, List<String> kept) {
        List<String> arguments = new ArrayList<>();
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (kept.contains(option.longestName())) {
                arguments.add(option.longestName());
                if (option.arity().max() > 0) {
                    arguments.add(quoted(String.join(",", option.originalStringValues())));
                }
            }
        }
        return arguments;
    }

    /** Quotes the text for a shell if necessary. */
    public static String quoted(String text) {
        return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
