package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.manifest.ClusterPath;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import io.jenkins.plugins.greyrelease.step.release.PatchArgument;
import io.jenkins.plugins.greyrelease.step.release.ReleaseGroupArgs;
import io.jenkins.plugins.greyrelease.step.release.ReleaseRequest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lets a rehearsal continue when a release needs a generated file. Such a file is missing because a rehearsal does not
 * run the command that creates it.
 */
public final class UnknownFiles {
    private static final List<String> CHANGES =
            List.of("image", "manifests", "kustomize", "manifest", "config", "patch");

    private UnknownFiles() {}

    /**
     * Returns the workspace files that a path with {@code {cluster}} can stand for. Returns the path itself if it has
     * no such placeholder, or if no file matches.
     */
    public static List<String> paths(StepContext context, String path) {
        List<String> found = ClusterPath.differsByCluster(path)
                ? context.build()
                        .workspace()
                        .find(
                                context.scope().directory(),
                                ClusterPath.in("*", path).replaceFirst("^\\./", ""))
                : List.of();
        return found.isEmpty() ? List.of(path) : found;
    }

    /**
     * In a rehearsal, returns a release's arguments without the files whose content is unknown. If the remaining
     * arguments change nothing, this method adds a patch that annotates the pod template, so that batches and checks
     * still run. In a real run, returns the arguments unchanged.
     */
    public static Map<String, Object> replaced(StepContext context, StepSpec step, Map<String, Object> given) {
        ReleaseRequest request = ReleaseRequest.of(step, given);
        if (request instanceof ReleaseRequest.Group) {
            Iterator<CanaryBatchArgs> members = request.newVersions().iterator();
            return ReleaseGroupArgs.withMembers(
                    given, member -> replaced(context, CanaryBatchArgs.SPEC, member, members.next()));
        }
        return request instanceof ReleaseRequest.Canary canary ? replaced(context, step, given, canary.args()) : given;
    }

    private static Map<String, Object> replaced(
            StepContext context, StepSpec step, Map<String, Object> given, CanaryBatchArgs args) {
        Map<String, Object> arguments = new LinkedHashMap<>(given);
        Map<String, WrittenFile> files = new TreeMap<>();
        args.manifest()
                .ifPresent(path -> files.put(
                        "manifest",
                        new WrittenFile(context, paths(context, path).get(0))));
        args.config().ifPresent(config -> files.put("config", new WrittenFile(context, config.from())));
        if (args.patch().orElse(null) instanceof PatchArgument.File patch) {
            files.put("patch", new WrittenFile(context, patch.path()));
        }
        Optional<ManifestSource> source = args.manifests().map(each -> firstSource(context, each.source()));
        source.ifPresent(each -> each.paths().stream()
                .map(path -> new WrittenFile(context, path))
                .filter(WrittenFile::isUnknown)
                .findFirst()
                .ifPresent(file -> files.put(each.parameter(), file)));
        files.values().removeIf(file -> !file.isUnknown());
        Optional<String> notRendered = source.flatMap(each -> RehearsedManifests.whyNotRendered(context, each));
        if (files.isEmpty() && notRendered.isEmpty()) {
            return given;
        }
        source.ifPresent(each -> arguments.keySet().removeAll(List.of(each.parameter(), "sharedConfig", "install")));
        arguments.keySet().removeAll(files.keySet());
        ArgumentReader rest = new ArgumentReader(step, arguments);
        List<String> left = step.parameters().stream()
                .filter(rest::has)
                .map(Parameter::name)
                .toList();
        boolean nothingLeft = CHANGES.stream().noneMatch(left::contains);
        files.values()
                .forEach(file -> file.assume(
                        nothingLeft
                                ? "The file is missing. The rehearsal simulates the release with a placeholder change instead"
                                : "The file is missing. The rehearsal runs the release without the file"));
        notRendered.ifPresent(reason -> {
            String text = "'" + source.orElseThrow().path() + "' is not rendered, because " + reason
                    + ". The rehearsal simulates the release with "
                    + (nothingLeft ? "a placeholder change instead" : "only the new image");
            context.log("assumed: " + text);
            context.assumption(WrittenFile.ASSUMPTION, text);
        });
        if (!left.contains("image") && !left.contains("config")) {
            arguments.remove("container");
        }
        if (nothingLeft) {
            arguments.put(
                    "patch", "spec: {template: {metadata: {annotations: {rehearsal: 'step " + context.id() + "'}}}}");
        }
        return arguments;
    }

    /** If the path differs by cluster, returns the source of the first cluster that has one. */
    private static ManifestSource firstSource(StepContext context, ManifestSource source) {
        return RehearsedManifests.clusters(context, source).stream()
                .findFirst()
                .map(source::in)
                .orElse(source);
    }
}
