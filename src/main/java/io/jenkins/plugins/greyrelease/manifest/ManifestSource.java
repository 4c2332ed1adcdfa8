package io.jenkins.plugins.greyrelease.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The place in a workspace from which a release reads all objects of an app.
 *
 * @param paths the directories and files, as the user specified them. A kustomization has exactly one
 * @param namespace the default for objects without a namespace
 */
public record ManifestSource(Format format, List<String> paths, String namespace) {

    public ManifestSource {
        paths = List.copyOf(paths);
    }

    public ManifestSource(Format format, String path, String namespace) {
        this(format, List.of(path), namespace);
    }

    /** Returns the only path, or all paths separated by commas. Messages and stored releases use this name. */
    public String path() {
        return String.join(", ", paths);
    }

    /** How the objects are obtained from the path. */
    public enum Format {
        /** The files are read as {@code kubectl apply -f} reads them. */
        FILES,
        /** The directory is rendered by kustomize. */
        KUSTOMIZE
    }

    /** Returns the source of one cluster; see {@link ClusterPath}. */
    public ManifestSource in(String cluster) {
        return new ManifestSource(
                format,
                paths.stream().map(path -> ClusterPath.in(cluster, path)).toList(),
                namespace);
    }

    public boolean isKustomization() {
        return format == Format.KUSTOMIZE;
    }

    /** The name of the step parameter that specifies this source. */
    public String parameter() {
        return isKustomization() ? "kustomize" : "manifests";
    }

    /**
     * Parses the content of this source. Every document must be an object that can be applied.
     *
     * @param files the text of each file, by the name that identifies the file in errors
     * @throws ManifestException listing all problems
     */
    public ManifestSet parse(Map<String, String> files) {
        List<String> problems = new ArrayList<>();
        ManifestReader reader = new ManifestReader(namespace, ManifestReader.Mode.APPLY, problems);
        new TreeMap<>(files).forEach(reader::read);
        List<HasMetadata> objects = new Manifests(reader.objects(), reader.others(), List.of()).all();
        if (problems.isEmpty() && objects.isEmpty()) {
            problems.add(path() + ": contains no Kubernetes objects");
        }
        if (!problems.isEmpty()) {
            throw new ManifestException(problems);
        }
        return new ManifestSet(path(), objects);
    }
}
