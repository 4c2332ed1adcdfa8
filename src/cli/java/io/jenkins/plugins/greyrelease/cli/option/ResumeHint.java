package io.jenkins.plugins.greyrelease.cli.option;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Builds the follow-up command lines that are suggested to the user. */
public final class ResumeHint {
    /** The options that select clusters. */
    static final List<String> WHERE = List.of("--fleet", "--context", "--kubeconfig", "--credentials", "--clusters");

    private static final List<String> FLEET =
            WHERE.stream().filter(option -> !option.equals("--clusters")).toList();

    private static final List<String> KEPT = Stream.concat(WHERE.stream(), Stream.of("--check", "--ask", "--yes"))
            .toList();

    /** The commands that override the release plan. */
    private static final List<String> ORDERS = List.of("promote", "rollback", "abort");

    private ResumeHint() {}

    /**
     * Returns the command line that continues this command, with the same clusters and check. A promote, rollback or
     * abort is repeated; any other command continues with {@code grey resume}.
     */
    public static String goOn(CommandSpec spec, String app) {
        if (ORDERS.contains(spec.name())) {
            return String.join(" ", words(spec, spec.name(), app, WHERE));
        }
        List<String> words = words(spec, "resume", app, KEPT);
        if (!words.contains("--check") && !words.contains("--ask")) {
            words.add("--no-check");
        }
        return String.join(" ", words);
    }

    /**
     * Returns the command line that resumes a release outside its Jenkinsfile. A prompt replaces the Jenkinsfile's
     * check block.
     *
     * @param clusters distinguishes the release from other releases of the app; empty if there are none
     */
    public static String resumeAlone(CommandSpec spec, String app, List<String> clusters) {
        return String.join(" ", words(spec, "resume", app, FLEET))
                + (clusters.isEmpty() ? "" : " --clusters " + quoted(String.join(",", clusters))) + " --ask";
    }

    /** Returns the command line that rolls an app back to its previous version in the same clusters. */
    public static String earlier(CommandSpec spec, String app) {
        return String.join(" ", words(spec, "run", app, WHERE)) + " --earlier";
    }

    private static List<String> words(CommandSpec spec, String command, String app, List<String> kept) {
        List<String> words = new ArrayList<>(List.of("grey", command, "--app", app));
        words.addAll(given(spec, kept));
        return words;
    }

    /** Returns this command's fleet options, for a command that selects its own clusters. */
    public static List<String> fleet(CommandSpec spec) {
        return given(spec, FLEET);
    }

    private static List<String> given(CommandSpec spec, List<String> kept) {
        List<String> words = new ArrayList<>();
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            if (kept.contains(option.longestName())) {
                words.add(option.longestName());
                if (option.arity().max() > 0) {
                    words.add(quoted(String.join(",", option.originalStringValues())));
                }
            }
        }
        return words;
    }

    /** Quotes the text for a shell if necessary. */
    public static String quoted(String text) {
        return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
