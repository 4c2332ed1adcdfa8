package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.pipeline.PipelineOptions;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepFailure;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.plan.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options for running a Jenkinsfile against real clusters. */
public final class FileOptions {
    /**
     * Variables that only Jenkins can supply. They get no default values, because fake values would end up in image
     * tags and release records.
     */
    private static final List<String> BUILD_VARIABLES = List.of(
            "BUILD_NUMBER", "BUILD_ID", "BUILD_TAG", "BUILD_URL", "JOB_URL", "JENKINS_URL", "BUILD_DISPLAY_NAME");

    private static final List<String> JENKINSFILE_OPTIONS =
            List.of("--directory", "--param", "--env", "--library", "--skip");

    private static final List<String> COMMON_OPTIONS = List.of("--report", "--yes", "--begin", "--debug");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "APP|JENKINSFILE",
            description =
                    "App to release, as [NAMESPACE/]NAME, or an existing Jenkinsfile to run. The Jenkinsfile's release steps modify real clusters, and its 'sh' steps run on this machine.")
    private Path jenkinsfile;

    private boolean isApp;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Working directory for the commands of the Jenkinsfile"
                    + " (default: the directory of the Jenkinsfile).")
    private Path directory;

    @Option(names = "--param", paramLabel = "NAME=VALUE", description = "Build parameter to pass to the Jenkinsfile.")
    private Map<String, String> parameters = Map.of();

    @Option(
            names = "--env",
            paramLabel = "NAME=VALUE",
            description =
                    "Environment variable to pass to the Jenkinsfile. Use it for variables that Jenkins would normally set, such as BRANCH_NAME or BUILD_NUMBER.")
    private Map<String, String> environment = Map.of();

    @Option(
            names = "--library",
            paramLabel = "[NAME=]DIR",
            description = "Directory of a Jenkins shared library, containing vars and"
                    + " src. NAME defaults to the name of the directory.")
    private List<String> libraries = List.of();

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "STEP",
            description =
                    "Steps of the Jenkinsfile to skip. Use this option for steps that are available only in Jenkins.")
    private List<String> skipped = List.of();

    public boolean given() {
        return jenkinsfile != null && !isApp;
    }

    /** Returns the argument if it names an app instead of a file. It then no longer counts as a Jenkinsfile. */
    public Optional<String> takeApp() {
        if (!given() || Files.isRegularFile(jenkinsfile)) {
            return Optional.empty();
        }
        String text = spec.positionalParameters().get(0).originalStringValues().get(0);
        if (!AppOption.isApp(text)) {
            return Optional.empty();
        }
        isApp = true;
        return Optional.of(text);
    }

    /**
     * Rejects options that do not apply to this kind of run. Options for a Jenkinsfile are rejected if no Jenkinsfile
     * is given. Options for a single release are rejected if a Jenkinsfile is given.
     */
    public void verify() {
        if (given() && !Files.exists(jenkinsfile) && AppOption.isApp(name())) {
            throw new ParameterException(
                    spec.commandLine(),
                    name()
                            + ": no such file or directory. To release an app with this name, add its new version, such as --image IMAGE, and --batches");
        }
        List<String> wrong = spec.commandLine().getParseResult().matchedOptions().stream()
                .map(option -> option.longestName())
                .filter(option -> given() ? !isAllowedWithFile(option) : JENKINSFILE_OPTIONS.contains(option))
                .toList();
        if (!wrong.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    String.join(", ", wrong)
                            + (given()
                                    ? ": cannot be combined with a Jenkinsfile, which defines its own releases"
                                    : ": can only be used with a Jenkinsfile. Specify the Jenkinsfile to run"));
        }
    }

    private static boolean isAllowedWithFile(String option) {
        return JENKINSFILE_OPTIONS.contains(option)
                || COMMON_OPTIONS.contains(option)
                || ResumeHint.CLUSTER_OPTIONS.contains(option);
    }

    public String name() {
        return jenkinsfile.toString();
    }

    public List<String> skipped() {
        return skipped;
    }

    /**
     * Reads the Jenkinsfile.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException if the Jenkinsfile uses values that only
     *     Jenkins can supply
     */
    public String text() throws IOException {
        String text = TextFiles.script(jenkinsfile, spec.commandLine().getErr());
        Problems problems = new Problems();
        BUILD_VARIABLES.stream()
                .filter(name -> !environment.containsKey(name)
                        && Pattern.compile("\\b" + name + "\\b").matcher(text).find())
                .forEach(name -> problems.add(
                        name + ": this variable is set only by Jenkins. Provide a value with --env " + name + "=…"));
        if (text.contains("currentBuild.number") || text.contains("currentBuild.id")) {
            problems.add("currentBuild.number, currentBuild.id: these properties are set only by Jenkins. Use"
                    + " env.BUILD_NUMBER instead, and provide a value with --env BUILD_NUMBER=…");
        }
        problems.throwIfAny(name());
        return text;
    }

    public Path directory() throws IOException {
        Path folder = directory != null
                ? directory
                : jenkinsfile.toAbsolutePath().normalize().getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new NotDirectoryException(folder + ": not a directory");
        }
        return folder.toAbsolutePath().normalize();
    }

    /**
     * Builds the pipeline's environment. Unlike in a rehearsal, a step that cannot run outside Jenkins fails instead of
     * returning a predefined result.
     */
    public PipelineOptions pipelineOptions(Workspace files) throws IOException {
        PipelineOptions options = PipelineOptions.defaults()
                .workspace(files)
                .parameters(parameters)
                .environment(environment)
                .answers((step, text) -> {
                    throw new StepFailure(step + ": this step cannot run outside Jenkins");
                });
        for (Map.Entry<String, Path> library : LibraryFolders.of(libraries).entrySet()) {
            options = options.library(library.getKey(), library.getValue());
        }
        return options;
    }
}
