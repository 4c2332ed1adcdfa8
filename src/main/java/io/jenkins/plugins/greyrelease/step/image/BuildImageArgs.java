package io.jenkins.plugins.greyrelease.step.image;

import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.build.AppImageBuild;
import io.jenkins.plugins.greyrelease.image.build.AppImageBuild.Content;
import io.jenkins.plugins.greyrelease.image.build.AppImageBuild.Stands;
import io.jenkins.plugins.greyrelease.image.build.BaseImages;
import io.jenkins.plugins.greyrelease.image.build.ImageDestination;
import io.jenkins.plugins.greyrelease.image.build.Platforms;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterlessTask;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The arguments of {@code buildImage}.
 *
 * @param request what is built
 * @param registry to push to; empty: the default one
 */
public record BuildImageArgs(AppImageBuild.Request request, Optional<String> registry) implements ClusterlessTask {

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static BuildImageArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(ImageSpecs.BUILD_IMAGE, given);
        ImageArgumentReader images = new ImageArgumentReader(reader);
        AppImageBuild.Request request = new AppImageBuild.Request(
                images.repository("app"),
                images.tag(),
                stands(reader, images),
                new Content(
                        images.inside("artifact").orElse(""),
                        images.absolute("into"),
                        images.inside("config"),
                        images.absolute("configInto"),
                        reader.texts("allow"),
                        reader.texts("command")),
                Platforms.read(reader.texts("platforms"), problem -> reader.bad("platforms", problem)),
                images.labels(),
                images.origin());
        if (request.content().configInto().isPresent()
                && request.content().config().isEmpty()) {
            reader.misplaced("configInto: says where 'config' goes, and 'config' is not given");
        }
        Optional<String> registry = images.registry();
        refuseBases(reader, request, registry);
        reader.end();
        return new BuildImageArgs(request, registry);
    }

    /**
     * Refuses repositories and tags of base images, also if part of the path comes from the registry: only
     * {@code buildBaseImage} writes those.
     */
    private static void refuseBases(ArgumentReader reader, AppImageBuild.Request request, Optional<String> registry) {
        String repository = ImageDestination.path(registry, request.app());
        BaseImages.type(repository)
                .ifPresent(type -> reader.problem("app: " + repository + " is where the base images of type '" + type
                        + "' are, and those are built by buildBaseImage; give the application another name"));
        if (request.tag().equals(BaseImages.RELEASED)) {
            reader.bad("tag", "marks the released version of a base image; give this version a name of its own");
        }
    }

    private static Stands stands(ArgumentReader reader, ImageArgumentReader images) {
        boolean type = reader.has("type");
        if (type == reader.has("base")) {
            reader.problem(
                    type
                            ? "type, base: only one of them: the released base image of a type, or an image"
                            : "type, base: one of them is needed: the released base image of a type, or an image");
        }
        return new Stands(base(reader), Optional.of(images.repository("type")).filter(text -> !text.isEmpty()));
    }

    private static Optional<ImageRef> base(ArgumentReader reader) {
        try {
            return reader.text("base").map(ImageRef::of);
        } catch (IllegalArgumentException e) {
            reader.bad("base", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public List<String> pushes(Registries registries) {
        return List.of(ImageDestination.of(registries, registry).repository(request.app()));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new ImageRun(host, bench -> {
            AppImageBuild build = new AppImageBuild(bench, ImageDestination.of(host.registries(), registry), request);
            return CompletableFuture.completedFuture(new ImageRun.Work(build::build, build::status));
        });
    }
}
