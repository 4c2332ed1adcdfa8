package io.jenkins.plugins.greyrelease.cli.option;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Commands that this one hands on to a person. */
public final class ResumeHint {
    /** Options that say which clusters. */
    static final List<String> WHERE = List.of("--fleet", "--context", "--kubeconfig", "--credentials", "--clusters");

    private static final List<String> FLEET =
            WHERE.stream().filter(option -> !option.equals("--clusters")).toList();

    private static final List<String> KEPT = Stream.concat(WHERE.stream(), Stream.of("--check", "--ask", "--yes"))
            .toList();

    /** Commands that want something else than to go on as planned. */
    private static final List<String> ORDERS = List.of("promote", "rollback", "abort");

    private ResumeHint() {}

    /**
     * Goes on with the release of an app as this command would, in the same clusters and with the same check: one that
     * took it back or promoted it is to be given again, any other is followed by {@code grey resume}.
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
     * Goes on with a release alone, whose check was a block of a Jenkinsfile: a person looks instead.
     *
     * @param clusters that tell it from other releases of the app; none if there is no other
     */
    public static String resumeAlone(CommandSpec spec, String app, List<String> clusters) {
        return String.join(" ", words(spec, "resume", app, FLEET))
                + (clusters.isEmpty() ? "" : " --clusters " + quoted(String.join(",", clusters))) + " --ask";
    }

    /** Returns an app to the version before, in the same clusters. */
    public static String earlier(CommandSpec spec, String app) {
        return String.join(" ", words(spec, "run", app, WHERE)) + " --earlier";
    }

    private static List<String> words(CommandSpec spec, String command, String app, List<String> kept) {
        List<String> words = new ArrayList<>(List.of("grey", command, "--app", app));
        words.addAll(given(spec, kept));
        return words;
    }

    /** The options of this command that select the fleet, for a command that names its own clusters. */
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

    /** As a shell takes it. */
    public static String quoted(String text) {
        return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
