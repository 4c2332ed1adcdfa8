package io.jenkins.plugins.greyrelease.step.image;

import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Platform;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.build.AppImageBuild;
import io.jenkins.plugins.greyrelease.image.build.AppImageBuild.Content;
import io.jenkins.plugins.greyrelease.image.build.AppImageBuild.Stands;
import io.jenkins.plugins.greyrelease.image.build.BaseImages;
import io.jenkins.plugins.greyrelease.image.build.ImageDestination;
import io.jenkins.plugins.greyrelease.image.build.ImageLabels;
import io.jenkins.plugins.greyrelease.image.build.Platforms;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The arguments of {@code buildImage}.
 *
 * @param request the image to build
 * @param registry the registry to push to, or empty for the default
 */
public record BuildImageArgs(AppImageBuild.Request request, Optional<String> registry) implements ClusterlessTask {
    static final Parameter<String> APP = ImageParameters.repository("app", "Application")
            .required()
            .help("Name of the image's repository, below the registry's project.");
    static final Parameter<String> TYPE = ImageParameters.repository("type", "Application type")
            .help("Stands on the released base image of this type; or give 'base'.");
    static final Parameter<Optional<ImageRef>> BASE = Parameter.text("base", "Base image")
            .help("Stands on this image; or give 'type'.")
            .parsedBy(BuildImageArgs::base);
    static final Parameter<Optional<String>> ARTIFACT = Parameter.text("artifact", "Artifact")
            .required()
            .help("A .jar, .war, .zip, .tar, .tar.gz or .tgz, which is unpacked, or a folder, in the workspace.")
            .parsedBy(ImageParameters::workspacePath);
    static final Parameter<String> INTO = ImageParameters.imagePath("into", "Folder for the artifact in the image")
            .ifAbsent("where the base image wants it, else /app")
            .help("Folder in the image that the artifact goes into.");
    static final Parameter<Optional<String>> CONFIG = Parameter.text("config", "Configuration folder")
            .help("Folder in the workspace whose files are the last layer.")
            .parsedBy(ImageParameters::workspacePath);
    static final Parameter<String> CONFIG_INTO = ImageParameters.imagePath(
                    "configInto", "Folder for the configuration in the image")
            .ifAbsent("that of 'into'")
            .help("Folder in the image that those go into.");
    static final Parameter<String> TAG = ImageParameters.TAG
            .help("The tag that the image gets.")
            .checkLast(
                    tag -> !tag.equals(BaseImages.RELEASED),
                    "marks the released version of a base image; give this version a name of its own");
    static final Parameter<List<Platform>> PLATFORMS = Parameter.texts("platforms", "Platforms")
            .ifAbsent("that of the base image; linux/amd64 if it has several")
            .help("What it runs on, such as ['linux/amd64', 'linux/arm64'].")
            .parsedBy(argument -> Platforms.read(argument.texts(), argument::bad));
    static final Parameter<List<String>> COMMAND = Parameter.texts("command", "Command")
            .ifAbsent("the base image's, or the jar's main class")
            .help("What is run, in words.");
    static final Parameter<SortedMap<String, String>> LABELS = Parameter.texts("labels", "Image labels")
            .help("Labels of the image, each 'key=value'.")
            .parsedBy(BuildImageArgs::labels);
    static final Parameter<List<String>> ALLOW = Parameter.texts("allow", "Files that may look like credentials")
            .help("Files that look like credentials and go into the image all the same, named as in the refusal.");
    static final Parameter<String> SOURCE = ImageParameters.SOURCE
            .ifAbsent("the remote repository of the checkout around the workspace's files")
            .help("Where the source lies, for the image's labels; credentials are taken out of it.");
    static final Parameter<String> REVISION = ImageParameters.REVISION.ifAbsent("the commit that is checked out there");
    static final Parameter<Instant> CREATED =
            ImageParameters.CREATED.ifAbsent("that commit's time; without a checkout 1970-01-01T00:00:00Z");

    public static final StepSpec SPEC = StepSpec.of("buildImage", "build an image")
            .help("Builds an application's image from a base image, an artifact and its configuration, and pushes it.")
            .parameters(
                    APP,
                    TYPE,
                    BASE,
                    ARTIFACT,
                    INTO,
                    CONFIG,
                    CONFIG_INTO,
                    TAG,
                    ImageParameters.REGISTRY,
                    PLATFORMS,
                    COMMAND,
                    LABELS,
                    ALLOW,
                    SOURCE,
                    REVISION,
                    CREATED)
            .first(TYPE);

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static BuildImageArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        AppImageBuild.Request request = new AppImageBuild.Request(
                reader.get(APP),
                reader.get(TAG),
                baseChoice(reader),
                new Content(
                        reader.get(ARTIFACT).orElse(""),
                        reader.find(INTO),
                        reader.get(CONFIG),
                        reader.find(CONFIG_INTO),
                        reader.get(ALLOW),
                        reader.get(COMMAND)),
                reader.get(PLATFORMS),
                reader.get(LABELS),
                ImageParameters.origin(reader));
        if (request.content().configInto().isPresent()
                && request.content().config().isEmpty()) {
            reader.misplaced("configInto: says where 'config' goes, and 'config' is not given");
        }
        Optional<String> registry = reader.find(ImageParameters.REGISTRY);
        rejectBaseRepositories(reader, request, registry);
        reader.end();
        return new BuildImageArgs(request, registry);
    }

    /**
     * Rejects the repositories of base images, which only {@code buildBaseImage} may write. The check includes the part
     * of the path that comes from {@code registry}.
     */
    private static void rejectBaseRepositories(
            ArgumentReader reader, AppImageBuild.Request request, Optional<String> registry) {
        String repository = ImageDestination.path(registry, request.app());
        BaseImages.type(repository)
                .ifPresent(type -> reader.problem(
                        APP,
                        repository + " is where the base images of type '" + type
                                + "' are, and those are built by buildBaseImage; give the application another name"));
    }

    private static Stands baseChoice(ArgumentReader reader) {
        boolean type = reader.has(TYPE);
        if (type == reader.has(BASE)) {
            reader.problem(
                    type
                            ? "type, base: only one of them: the released base image of a type, or an image"
                            : "type, base: one of them is needed: the released base image of a type, or an image");
        }
        return new Stands(reader.get(BASE), reader.find(TYPE));
    }

    /** Parses labels of the form {@code key=value}. */
    private static SortedMap<String, String> labels(Argument argument) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (String text : argument.texts()) {
            int equals = text.indexOf('=');
            String key = text.substring(0, Math.max(equals, 0)).strip();
            if (key.isEmpty()) {
                argument.bad("'" + text + "' must be key=value");
            } else if (ImageLabels.isReserved(key)) {
                argument.bad("'" + key + "' is written by the build itself; see 'source', 'revision', 'created'");
            } else if (labels.put(key, text.substring(equals + 1).strip()) != null) {
                argument.bad("'" + key + "' is there twice");
            }
        }
        return labels;
    }

    private static Optional<ImageRef> base(Argument argument) {
        try {
            return argument.text().map(ImageRef::of);
        } catch (IllegalArgumentException e) {
            argument.bad(e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public List<String> pushes(Registries registries) {
        return List.of(ImageDestination.of(registries, registry).repository(request.app()));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new ImageRun(host, context -> {
            AppImageBuild build = new AppImageBuild(context, ImageDestination.of(host.registries(), registry), request);
            return CompletableFuture.completedFuture(new ImageRun.Work(build::build, build::status));
        });
    }
}
