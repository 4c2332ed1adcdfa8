package io.jenkins.plugins.greyrelease.manifest;

import io.jenkins.plugins.greyrelease.runtime.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects and decodes the files that {@code kubectl apply -f} reads from a path. This class runs on Jenkins agents, so
 * it does not parse the files.
 */
public final class ManifestFiles {
    /** A file named {@code Kustomization} is included only so that it is reported. */
    private static final Pattern INCLUDED = Pattern.compile("[^/]*\\.(yaml|yml|json)|Kustomization");

    private final String name;
    private final SortedMap<String, String> texts = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private long size;

    private ManifestFiles(String name) {
        this.name = name;
    }

    /**
     * Reads files, and the manifest files that are directly in directories. The size limit applies to their total.
     *
     * @param names the paths as the user specified them
     * @param locate returns the location of a path on this machine
     * @return the text of each file, by its path
     * @throws ManifestException listing the files that are missing, too large or not text
     */
    public static SortedMap<String, String> read(List<String> names, Function<String, Path> locate) throws IOException {
        ManifestFiles files = new ManifestFiles(String.join(", ", names));
        for (String name : names) {
            Path path = locate.apply(name);
            if (Files.isDirectory(path)) {
                try (Stream<Path> entries = Files.list(path)) {
                    files.select(
                                    name,
                                    entries.filter(each -> !Files.isDirectory(each))
                                            .map(each -> each.toFile().getName()))
                            .forEach(file -> files.add(child(name, file), path.resolve(file)));
                }
            } else {
                files.add(name, path);
            }
        }
        return files.finish();
    }

    /**
     * Like {@link #read}, for a directory whose content has already been read.
     *
     * @param content the content of each file, by its path relative to the directory
     */
    public static SortedMap<String, String> ofDirectory(String name, Map<String, byte[]> content) {
        ManifestFiles files = new ManifestFiles(name);
        files.select(name, content.keySet().stream()).forEach(file -> files.add(child(name, file), content.get(file)));
        return files.finish();
    }

    private List<String> select(String directory, Stream<String> files) {
        List<String> selected =
                files.filter(INCLUDED.asMatchPredicate()).sorted().toList();
        if (selected.isEmpty()) {
            problems.add(directory + ": no .yaml, .yml or .json file in this directory. Subdirectories are not read");
        }
        return selected;
    }

    private static String child(String directory, String file) {
        return directory + (directory.endsWith("/") ? "" : "/") + file;
    }

    private void add(String file, Path path) {
        if (!Files.isRegularFile(path)) {
            problems.add(file + (Files.exists(path) ? ": not a regular file" : ": no such file or directory"));
            return;
        }
        try (InputStream in = Files.newInputStream(path)) {
            add(file, in.readNBytes(Manifests.MAX_BYTES + 1));
        } catch (IOException e) {
            problems.add(file + ": cannot be read (" + e + ")");
        }
    }

    private void add(String file, byte[] bytes) {
        size += bytes.length;
        if (size > Manifests.MAX_BYTES) {
            throw new ManifestException(List.of(
                    name + ": the manifests exceed the limit of 8 MiB. Remove the objects that the app does not need"));
        }
        try {
            texts.put(file, TextDecoder.decode(bytes));
        } catch (TextDecoder.EncodingException e) {
            problems.add(file + ": " + e.getMessage());
        }
    }

    private SortedMap<String, String> finish() {
        if (!problems.isEmpty()) {
            throw new ManifestException(problems);
        }
        return texts;
    }
}
