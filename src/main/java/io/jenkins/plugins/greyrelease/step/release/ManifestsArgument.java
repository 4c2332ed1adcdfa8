package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The arguments of {@code canaryBatch} that release all objects of an app: {@code manifests} or {@code kustomize}, and
 * {@code sharedConfig}.
 *
 * @param acceptsSharedConfig whether a ConfigMap or Secret is allowed to change while running pods read it
 */
public record ManifestsArgument(ManifestSource source, boolean acceptsSharedConfig, boolean installs) {

    static final Parameter<List<String>> MANIFESTS = Parameter.paths("manifests", "Manifest directory")
            .help(
                    "Directory or file with all Kubernetes objects of the app, or a list of directories and files. The objects are applied, and every"
                            + " changed Deployment is released in the same batches. As with kubectl apply -f, the .yaml, .yml"
                            + " and .json files are read, and subdirectories are not. In a path, {cluster} stands for the name of each cluster."
                            + " Write a list as ['base', 'app.yaml'], or repeat the option on the command line.");

    static final Parameter<String> KUSTOMIZE = Parameter.text("kustomize", "Kustomize directory")
            .help(
                    "Directory of a kustomization, whose output is released like 'manifests'. Requires kustomize or"
                            + " kubectl on the machine that has the workspace. In the path, {cluster} stands for the name of each cluster.");
    static final Parameter<SharedConfig> SHARED_CONFIG = Parameter.choice(
                    "sharedConfig", "Changes to shared configuration", SharedConfig.class)
            .help(
                    "Action if 'manifests', 'kustomize' or 'helm' changes a ConfigMap or Secret that running pods read: 'refuse'"
                            + " (reject the release) or 'accept' (allow the release). The old pods can then read the new content before any check has passed.");

    static final Parameter<Boolean> INSTALL = Parameter.flag("install", "Install if missing")
            .help(
                    "Whether to create the app in those of the listed 'clusters' that do not have it. Requires 'manifests', 'kustomize' or 'helm'."
                            + " A missing namespace is created too. A rollback never deletes a first installation or its namespace.");

    enum SharedConfig {
        REFUSE,
        ACCEPT
    }

    /** The arguments that manifests and charts have in common. */
    record Options(boolean acceptsSharedConfig, boolean installs) {

        static Options read(ArgumentReader reader) {
            boolean hasObjects = isGiven(reader) || reader.has(ToolArgument.HELM);
            boolean accepts = reader.get(SHARED_CONFIG) == SharedConfig.ACCEPT;
            if (accepts && !hasObjects) {
                reader.misplaced(
                        SHARED_CONFIG, "is only valid with {0}, {1} or {2}", MANIFESTS, KUSTOMIZE, ToolArgument.HELM);
            }
            boolean installs = reader.get(INSTALL);
            if (installs && !hasObjects) {
                reader.misplaced(
                        INSTALL, "is only valid with {0}, {1} or {2}", MANIFESTS, KUSTOMIZE, ToolArgument.HELM);
            } else if (installs && !reader.has(CommonParameters.CLUSTERS)) {
                reader.misplaced(
                        INSTALL,
                        "requires {0}, so that the app is not installed in every cluster by accident",
                        CommonParameters.CLUSTERS);
            }
            return new Options(accepts, installs);
        }
    }

    /** Parses the arguments, and records their conflicts with other arguments. */
    static Optional<ManifestsArgument> read(ArgumentReader reader, String namespace, Options options) {
        if (isGiven(reader)) {
            checkConflicts(reader, reader.has(MANIFESTS) ? MANIFESTS : KUSTOMIZE);
        }
        return reader.find(MANIFESTS)
                .filter(paths -> !paths.isEmpty())
                .map(paths -> new ManifestSource(ManifestSource.Format.FILES, paths, namespace))
                .or(() -> reader.find(KUSTOMIZE)
                        .map(path -> new ManifestSource(ManifestSource.Format.KUSTOMIZE, path, namespace)))
                .map(source -> new ManifestsArgument(source, options.acceptsSharedConfig(), options.installs()));
    }

    static boolean isGiven(ArgumentReader reader) {
        return reader.has(MANIFESTS) || reader.has(KUSTOMIZE);
    }

    private static void checkConflicts(ArgumentReader reader, Parameter<?> given) {
        Stream.of(KUSTOMIZE, CanaryBatchArgs.MANIFEST)
                .filter(other -> !other.equals(given) && reader.has(other))
                .forEach(other -> reader.misplaced(other, "cannot be combined with {0}. Set only one of them", given));
        Stream.of(ConfigArgument.PARAMETER, PatchArgument.PARAMETER)
                .filter(reader::has)
                .forEach(other -> reader.misplaced(
                        other, "cannot be combined with {0}. Make the change in the manifests instead", given));
        if (reader.has(CanaryBatchArgs.CONTAINER) && !reader.has(CanaryBatchArgs.IMAGE)) {
            reader.misplaced(
                    CanaryBatchArgs.CONTAINER,
                    "is only valid with {0}. The manifests already specify the image of each container",
                    CanaryBatchArgs.IMAGE);
        }
    }

    /** Reads the change from one path, and logs which objects get the step's image. */
    CompletableFuture<ReleaseSpec.Change> read(StepEnvironment host, CanaryBatchArgs args, ManifestSource from) {
        return host.readManifests(from).thenApply(read -> {
            ReleaseSpec.Change.Apply change = change(args, read);
            args.image()
                    .ifPresent(image -> host.log("using " + image + " in "
                            + String.join(", ", ManifestImages.users(change.manifests(), image)) + " of "
                            + from.path()));
            return change;
        });
    }

    /**
     * Returns the change that applies the objects, with the step's image.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException if the objects do not include the app, or an
     *     image cannot be set or is not valid
     */
    public ReleaseSpec.Change.Apply change(CanaryBatchArgs args, ManifestSet read) {
        Problems problems = new Problems();
        if (read.app(args.app())
                .filter(args.workload().kind().kind().type()::isInstance)
                .isEmpty()) {
            List<String> names = read.apps(args.namespace());
            problems.bad(
                    source.parameter(),
                    read.source(),
                    "contains no " + args.workload().kind().title() + " named '" + args.app() + "'. "
                            + (names.isEmpty()
                                    ? "Add the app's " + args.workload().kind().title()
                                    : "Set 'app' to one of its workloads: " + String.join(", ", names)));
            problems.throwIfAny(CanaryBatchArgs.SPEC.name());
        }
        ManifestSet set = args.image()
                .map(image -> ManifestImages.set(
                        read, args.app(), new ReleaseSpec.Change.Image(args.container(), image), problems))
                .orElse(read);
        if (problems.isEmpty()) {
            ManifestImages.unusable(set, args.image().isPresent())
                    .forEach(problem -> problems.bad(source.parameter(), read.source(), problem));
        }
        problems.throwIfAny(CanaryBatchArgs.SPEC.name());
        return new ReleaseSpec.Change.Apply(args.app(), set, acceptsSharedConfig, installs);
    }
}
