package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.manifest.ClusterPath;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the {@code manifests} or {@code kustomize} directory of a release from the workspace of a rehearsal. */
public final class RehearsedManifests {
    private RehearsedManifests() {}

    /**
     * Reads the objects. Kustomize runs with the environment of this process, because a rehearsed Jenkinsfile must not
     * be able to choose the program.
     *
     * @throws ManifestException if the manifests cannot be read or are invalid
     */
    public static ManifestSet read(StepContext context, ManifestSource source) {
        if (source.isKustomization()) {
            String path = existing(context, source.path());
            new WrittenFile(context, source.path()).assumeUnchanged();
            return LocalManifests.read(
                    source, name -> context.build().workspace().onDisk(path).orElseThrow(), Map.of());
        }
        Map<String, String> files = new TreeMap<>();
        source.paths().forEach(path -> files.putAll(files(context, path)));
        return source.parse(files);
    }

    private static String existing(StepContext context, String name) {
        String path = context.path(name);
        if (!context.build().workspace().exists(path)) {
            throw new ManifestException(List.of("file or directory '" + name + "' does not exist in the workspace"));
        }
        return path;
    }

    private static Map<String, String> files(StepContext context, String path) {
        WrittenFile file = new WrittenFile(context, path);
        Optional<String> text = file.read();
        if (text.isPresent()) {
            return Map.of(path, text.get());
        }
        SortedMap<String, String> files = ManifestFiles.ofDirectory(
                path, context.build().workspace().files(existing(context, path), Manifests.MAX_BYTES + 1));
        files.keySet().stream()
                .map(name -> new WrittenFile(context, name))
                .filter(WrittenFile::hasWriter)
                .findFirst()
                .orElse(file)
                .assumeUnchanged();
        return files;
    }

    /**
     * Returns the cluster names for which a path with {@code {cluster}} exists in the workspace. Returns no names for
     * any other path.
     */
    public static List<String> clusters(StepContext context, ManifestSource source) {
        Optional<String> varying =
                source.paths().stream().filter(ClusterPath::differsByCluster).findFirst();
        if (varying.isEmpty()) {
            return List.of();
        }
        String path = context.path(varying.get());
        String prefix = path.substring(0, path.indexOf('{'));
        String parent = prefix.substring(0, Math.max(0, prefix.lastIndexOf('/')));
        Pattern pattern = Pattern.compile("\\Q" + ClusterPath.in("\\E([^/]+)\\Q", path) + "\\E(/.*)?");
        return context.build().workspace().find(parent, "**").stream()
                .map(file -> pattern.matcher(parent.isEmpty() ? file : parent + "/" + file))
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1))
                .distinct()
                .toList();
    }

    /** Returns the reason why a rehearsal cannot render a kustomization, if there is one. */
    static Optional<String> whyNotRendered(StepContext context, ManifestSource source) {
        Workspace workspace = context.build().workspace();
        String path = context.path(source.paths().get(0));
        if (!source.isKustomization() || workspace.isReal() || !workspace.exists(path)) {
            return Optional.empty();
        }
        if (workspace.written().keySet().stream()
                .anyMatch(file -> path.isEmpty() || (file + "/").startsWith(path + "/"))) {
            return Optional.of("the pipeline writes files in it, and a rehearsal keeps such files in memory");
        }
        return LocalManifests.canRender()
                ? Optional.empty()
                : Optional.of("neither kustomize nor kubectl is installed");
    }
}
