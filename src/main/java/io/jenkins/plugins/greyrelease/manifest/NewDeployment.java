package io.jenkins.plugins.greyrelease.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.plan.Problems;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads the app's workload from a manifest file. The user specifies that file in the {@code manifest} parameter of
 * {@code canaryBatch}.
 */
public final class NewDeployment {
    private NewDeployment() {}

    /**
     * Parses the file and returns the app's workload.
     *
     * @param path identifies the file in errors
     * @param namespace the default for objects without a namespace
     * @param app the workload's name
     * @throws ManifestException if the file is invalid
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException if the file does not contain the app exactly
     *     once
     */
    public static HasMetadata read(String path, String text, String namespace, WorkloadKind kind, String app) {
        List<HasMetadata> found = Manifests.parse(path, text, namespace).objects().stream()
                .filter(each -> isApp(each, kind, app))
                .toList();
        if (found.size() != 1) {
            Problems problems = new Problems();
            problems.bad(
                    "manifest",
                    path,
                    "must contain exactly one " + kind.title() + " named " + app + ", but contains " + found.size());
            problems.throwIfAny("canaryBatch");
        }
        return found.get(0);
    }

    /**
     * Returns all objects of the file except the app's workload.
     *
     * @throws ManifestException if the file is invalid
     */
    public static List<HasMetadata> others(String path, String text, String namespace, WorkloadKind kind, String app) {
        return Manifests.parse(path, text, namespace).all().stream()
                .filter(each -> !isApp(each, kind, app))
                .toList();
    }

    private static boolean isApp(HasMetadata object, WorkloadKind kind, String app) {
        return kind.kind().type().isInstance(object)
                && object.getMetadata().getName().equals(app);
    }

    /**
     * Reads the Deployment with the legacy parser. The result is used to recognize a release that was started by an
     * earlier plugin version. Returns empty if the legacy parser rejects the file.
     */
    public static Optional<Deployment> readLegacy(String text, String namespace, String app) {
        try {
            return LegacyManifestParser.deployment(text, namespace, app);
        } catch (YamlEngineException | IllegalArgumentException e) {
            // The legacy parser rejects this file, so no earlier plugin version can have started a release from it.
            return Optional.empty();
        }
    }
}
