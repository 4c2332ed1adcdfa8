package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.manifest.Manifests;
import io.jenkins.plugins.greyrelease.yaml.PlainValues;
import io.jenkins.plugins.greyrelease.yaml.YamlException;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The YAML and JSON files of a repository.
 *
 * @param files by path, which is relative to the root and has forward slashes
 */
record Repository(Path root, SortedMap<String, File> files) {
    private static final Set<String> SKIPPED =
            Set.of("node_modules", "vendor", "target", "build", "dist", "testdata", InitFiles.DIRECTORY);
    private static final int MAX_DEPTH = 8;

    /** @param documents empty if the file cannot be parsed, as is usual for a template */
    record File(String path, String text, List<JsonNode> documents) {

        String directory() {
            return path.contains("/") ? path.substring(0, path.lastIndexOf('/')) : ".";
        }

        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }

        List<JsonNode> objects() {
            return objectsIn(documents);
        }
    }

    /**
     * Reads all files, except in hidden directories and in those of dependencies and build results.
     *
     * @param notes receives each file that cannot be read
     */
    static Repository read(Path root, Consumer<String> notes) throws IOException {
        SortedMap<String, File> files = new TreeMap<>();
        Files.walkFileTree(root, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = directory.toFile().getName();
                boolean isSkipped = !directory.equals(root) && (name.startsWith(".") || SKIPPED.contains(name));
                return isSkipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String path = root.relativize(file).toString().replace(java.io.File.separatorChar, '/');
                if (attributes.isRegularFile()
                        && attributes.size() <= Manifests.MAX_BYTES
                        && path.matches(".*\\.(ya?ml|json)")) {
                    try {
                        String text = TextFiles.read(file);
                        files.put(path, new File(path, text, parse(text)));
                    } catch (FileSystemException e) {
                        return visitFileFailed(file, e);
                    }
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) {
                notes.accept("skipped " + root.relativize(file) + ", which cannot be read");
                return FileVisitResult.CONTINUE;
            }
        });
        return new Repository(root, files);
    }

    /** Returns no documents for text that is not valid YAML. */
    static List<JsonNode> parse(String text) {
        try {
            return YamlReader.documents(text).stream()
                    .flatMap(document -> document.root().stream())
                    .<JsonNode>map(node -> ManifestJson.MAPPER.valueToTree(PlainValues.of(node)))
                    .toList();
        } catch (YamlException e) {
            return List.of();
        }
    }

    /** Returns the Kubernetes objects among the documents, including the items of lists. */
    static List<JsonNode> objectsIn(List<JsonNode> documents) {
        return documents.stream()
                .flatMap(each -> each.path("kind").asText().equals("List")
                        ? StreamSupport.stream(each.path("items").spliterator(), false)
                        : Stream.of(each))
                .filter(each -> each.has("apiVersion") && each.has("kind") && each.has("metadata"))
                .toList();
    }

    /** Returns the files directly in a directory. */
    List<File> in(String directory) {
        return files.values().stream()
                .filter(each -> each.directory().equals(directory))
                .toList();
    }

    /** Returns the files in a directory and in its subdirectories. */
    List<File> below(String directory) {
        return files.values().stream()
                .filter(each -> contains(directory, each.path()))
                .toList();
    }

    static boolean contains(String directory, String path) {
        return directory.equals(".") || (path + "/").startsWith(directory + "/");
    }

    /** Whether the repository configures Argo CD or Flux. */
    boolean usesGitOps() {
        return files.values().stream()
                .flatMap(file -> file.objects().stream())
                .map(each -> each.path("apiVersion").asText().replaceFirst("/.*", "/")
                        + each.path("kind").asText())
                .anyMatch(Set.of(
                        "argoproj.io/Application",
                        "argoproj.io/ApplicationSet",
                        "kustomize.toolkit.fluxcd.io/Kustomization",
                        "helm.toolkit.fluxcd.io/HelmRelease")::contains);
    }
}
