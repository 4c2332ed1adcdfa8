package io.jenkins.plugins.greyrelease.kube.client;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A user's kubeconfig files. They are located and merged by the same rules as in {@code kubectl}. If a context, cluster
 * or user is defined twice, the first definition wins.
 *
 * <p>Immutable. Every call rereads the files and therefore blocks.
 *
 * @param files in order; missing files are treated as empty
 */
public record Kubeconfigs(List<Path> files) {

    public Kubeconfigs {
        files = List.copyOf(files);
    }

    /**
     * Uses the files that the {@code KUBECONFIG} variable lists. If the variable is not set, uses
     * {@code ~/.kube/config}.
     *
     * @param home the user's home directory
     */
    public static Kubeconfigs of(Map<String, String> environment, Path home) {
        String named = environment.getOrDefault("KUBECONFIG", "");
        List<Path> files = Arrays.stream(named.split(File.pathSeparator))
                .filter(each -> !each.isBlank())
                .map(Path::of)
                .toList();
        return new Kubeconfigs(files.isEmpty() ? List.of(home.resolve(".kube").resolve("config")) : files);
    }

    /** The contexts of all files. */
    public List<String> contexts() {
        return reader().contexts();
    }

    /** Returns the current context. Never connect to it implicitly, because it can change during a release. */
    public Optional<String> currentContext() {
        return reader().currentContext();
    }

    /**
     * Where a context points to, without its credentials.
     *
     * @param namespace empty if the context has none
     */
    public record Address(String server, Optional<String> caCertificate, String namespace) {}

    /** @throws IllegalStateException if the context is missing or has no valid server */
    public Address address(String context) {
        return reader().address(context);
    }

    /**
     * Returns the credentials for a context.
     *
     * @param context the context's name; there is no fallback to another context
     * @throws IllegalStateException if the context is missing or unusable; the message contains no secret
     */
    public ClusterCredentials.KubeconfigFile credentials(String context) {
        // validate the context now, before any work starts
        endpoint(context);
        return new ClusterCredentials.KubeconfigFile(files, context);
    }

    /** Returns a context's URL and credentials from the current file contents. */
    ApiEndpoint endpoint(String context) {
        return reader().endpoint(context);
    }

    private KubeconfigReader reader() {
        List<KubeconfigPart> parts = files.stream()
                .filter(Files::exists)
                .map(file ->
                        KubeconfigPart.of(file.toString(), ApiEndpoints.text(file), Optional.of(file.toAbsolutePath())))
                .toList();
        if (parts.isEmpty()) {
            throw new CredentialsException(this + ": no such file");
        }
        return new KubeconfigReader(toString(), parts);
    }

    @Override
    public String toString() {
        return files.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
