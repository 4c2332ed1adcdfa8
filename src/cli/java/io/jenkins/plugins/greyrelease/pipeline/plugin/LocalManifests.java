package io.jenkins.plugins.greyrelease.pipeline.plugin;

import io.jenkins.plugins.greyrelease.manifest.Kustomize;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestFiles;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.LocalMachine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads or renders the manifests of a release on this machine. */
public final class LocalManifests {
    private LocalManifests() {}

    /**
     * Reads the manifests. This call blocks.
     *
     * @param locate returns the file or directory that a path of the source refers to
     * @param variables overrides the environment of this process for kustomize. An empty value removes a variable
     * @throws ManifestException if the manifests cannot be read or are invalid
     */
    public static ManifestSet read(
            ManifestSource source, Function<String, Path> locate, Map<String, String> variables) {
        try {
            if (!source.isKustomization()) {
                return source.parse(ManifestFiles.read(source.paths(), locate));
            }
            Path location = locate.apply(source.path());
            if (!Files.isDirectory(location)) {
                throw Files.exists(location)
                        ? Kustomize.notADirectory(source)
                        : new ManifestException(List.of(source.path() + ": no such directory"));
            }
            return Kustomize.render(source, new LocalMachine(location, variables));
        } catch (IOException e) {
            throw new ManifestException(List.of("cannot read '" + source.path() + "': " + Causes.describe(e)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ManifestException(List.of("interrupted while rendering '" + source.path() + "'"));
        }
    }

    /** Like {@link #read}, but runs on a separate thread. */
    public static CompletableFuture<ManifestSet> readAsync(
            ManifestSource source, Function<String, Path> locate, Map<String, String> variables) {
        return CompletableFuture.supplyAsync(() -> read(source, locate, variables), LocalMachine::startThread);
    }

    /** Whether the PATH of this process has a program that renders kustomizations. */
    static boolean canRender() {
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.of(path.split(File.pathSeparator))
                .flatMap(directory -> Kustomize.programs().stream()
                        .flatMap(name -> Stream.of(new File(directory, name), new File(directory, name + ".exe"))))
                .anyMatch(file -> file.isFile() && file.canExecute());
    }
}
