package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.autoscaler.AutoscaleConfig;
import io.jenkins.plugins.greyrelease.cli.option.ResumeHint;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.cli.option.VoteOptions;
import io.jenkins.plugins.greyrelease.cli.pipeline.TerminalInputGate;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.pipeline.spi.InputGate;
import io.jenkins.plugins.greyrelease.rehearsal.RehearsalOptions;
import io.jenkins.plugins.greyrelease.rehearsal.WhenPaused;
import io.jenkins.plugins.greyrelease.rehearsal.scene.LoadFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The input options of {@code grey rehearse}. */
final class RehearseInput {
    /** The ways to answer input and approval prompts. */
    enum Approve {
        ALWAYS,
        NEVER,
        ASK;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The ways to handle a paused release. */
    enum Paused {
        STOP,
        RESUME,
        ROLLBACK,
        ASK;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Set<String> OF_A_PIPELINE = Set.of(
            "--manifests",
            "--fleet",
            "--fault",
            "--load",
            "--autoscale",
            "--approve",
            "--vote",
            "--started-by",
            "--rehearsal",
            "--library",
            "--param",
            "--writes",
            "--when-paused");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            paramLabel = "JENKINSFILE",
            arity = "0..1",
            description = "The pipeline to rehearse. Without it, clusters, a release and its troubles are drawn from"
                    + " --seed.")
    private Path jenkinsfile;

    @Option(
            names = "--manifests",
            paramLabel = "PATH",
            description = "File or directory that is loaded into every cluster (default: the apps that the Jenkinsfile"
                    + " names are made up, 10 pods each).")
    private Path manifests;

    @Option(
            names = "--fleet",
            paramLabel = "FILE",
            description = "fleet.yaml (default: the clusters that the Jenkinsfile names).")
    private Path fleet;

    @Option(
            names = "--fault",
            paramLabel = "FAULT",
            description = "What is to go wrong, such as broken-image, cluster-down=gd9-b@batch:2+10m; a wrong one lists"
                    + " them all. May be given several times.")
    private List<String> faults = List.of();

    @Option(
            names = "--load",
            paramLabel = "FILE",
            description = "The load on apps over time, in every cluster: lines of time,app,load, the time from when the"
                    + " pipeline begins (90, 10m), the load of all its pods together in millicores of CPU; or"
                    + " time,app,load,metric for another metric.")
    private Path load;

    @Option(
            names = "--autoscale",
            paramLabel = "FILE",
            description = "Lets a grey autoscale with this file run beside the pipeline.")
    private Path autoscale;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Of all chance: the same seed gives the same rehearsal (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--traffic",
            description = "With --seed and no Jenkinsfile: generates traffic releases in a namespace with several apps"
                    + " and routes.")
    private boolean traffic;

    @Option(
            names = "--approve",
            paramLabel = "WHO",
            defaultValue = "always",
            description = "Who answers input and manualApproval: always, never or ask (default: ${DEFAULT-VALUE}).")
    private Approve approve;

    @Mixin
    private VoteOptions votes = new VoteOptions();

    @Option(
            names = "--when-paused",
            paramLabel = "HOW",
            defaultValue = "stop",
            description = "What somebody does about a paused release, after five minutes: stop (leaves it"
                    + " open), resume (once), rollback or ask (default: ${DEFAULT-VALUE}).")
    private Paused whenPaused;

    @Mixin
    private PipelineSurroundings surroundings = new PipelineSurroundings();

    private TerminalInputGate asking;

    /**
     * Returns the seed for a generated release, or empty if a Jenkinsfile is given.
     *
     * @throws ParameterException if neither is given, or if the options do not fit the chosen mode
     */
    OptionalLong drawn() {
        if (jenkinsfile != null && traffic) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--traffic generates its own releases. Remove it, or remove the Jenkinsfile and add --seed N.");
        }
        if (jenkinsfile != null) {
            return OptionalLong.empty();
        }
        List<String> own = spec.commandLine().getParseResult().matchedOptions().stream()
                .map(option -> option.longestName())
                .filter(OF_A_PIPELINE::contains)
                .toList();
        if (!spec.commandLine().getParseResult().hasMatchedOption("--seed")) {
            throw new ParameterException(
                    spec.commandLine(), "say which Jenkinsfile to rehearse, or --seed N to draw a release");
        }
        if (!own.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    String.join(", ", own) + ": goes with a Jenkinsfile; a release drawn from --seed brings its own");
        }
        return OptionalLong.of(seed);
    }

    /** Whether the seed generates traffic releases instead of a plain release. */
    boolean drawsTraffic() {
        return traffic;
    }

    /**
     * Builds the rehearsal options.
     *
     * @param said receives prompts, and warnings about code that Jenkins would reject
     * @throws IOException if a file cannot be read
     */
    RehearsalOptions options(PrintWriter said) throws IOException {
        String text = TextFiles.script(jenkinsfile, said);
        Optional<FleetSpec> spec = fleet == null
                ? Optional.empty()
                : Optional.of(FleetReader.read(fleet.toString(), TextFiles.read(fleet)));
        if (manifests != null && !Files.exists(manifests)) {
            throw new NoSuchFileException(manifests.toString());
        }
        return new RehearsalOptions(
                jenkinsfile.toString(),
                text,
                Optional.ofNullable(manifests),
                spec,
                faults,
                load == null ? Optional.empty() : Optional.of(LoadFile.read(load.toString(), TextFiles.read(load))),
                autoscale == null
                        ? Optional.empty()
                        : Optional.of(AutoscaleConfig.read(autoscale.toString(), TextFiles.read(autoscale))),
                seed,
                gate(said),
                votes.voters(),
                whenPaused(said),
                surroundings.of(jenkinsfile),
                replay());
    }

    private InputGate gate(PrintWriter said) {
        return switch (approve) {
            case ALWAYS -> InputGate.ALWAYS;
            case NEVER -> InputGate.NEVER;
            case ASK -> asking(said);
        };
    }

    /** All prompts share one instance, because they read the same terminal. */
    private TerminalInputGate asking(PrintWriter said) {
        if (asking == null) {
            asking = new TerminalInputGate(System.in, said, System.getProperty("user.name", "you"));
        }
        return asking;
    }

    private WhenPaused whenPaused(PrintWriter said) {
        return switch (whenPaused) {
            case STOP -> WhenPaused.STOP;
            case RESUME -> WhenPaused.RESUME;
            case ROLLBACK -> WhenPaused.ROLLBACK;
            case ASK -> asking(said);
        };
    }

    /** Returns the command line that reproduces this rehearsal, without the output file options. */
    private String replay() {
        List<String> words = new ArrayList<>(List.of("./grey", "rehearse", jenkinsfile.toString()));
        add(words, "--manifests", manifests);
        add(words, "--fleet", fleet);
        faults.forEach(fault -> add(words, "--fault", fault));
        add(words, "--load", load);
        add(words, "--autoscale", autoscale);
        surroundings.replay((option, value) -> add(words, option, value));
        if (approve == Approve.NEVER) {
            add(words, "--approve", "never");
        }
        votes.replay((option, value) -> add(words, option, value));
        if (whenPaused == Paused.RESUME || whenPaused == Paused.ROLLBACK) {
            add(words, "--when-paused", whenPaused.toString());
        }
        add(words, "--seed", seed);
        return String.join(" ", words);
    }

    private static void add(List<String> words, String option, Object value) {
        if (value != null) {
            words.addAll(List.of(option, ResumeHint.quoted(value.toString())));
        }
    }
}
