package io.jenkins.plugins.greyrelease.kube.client;

import com.fasterxml.jackson.databind.JsonNode;
import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Context;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Reads one context of a kubeconfig. fabric8's reader is not used, because it falls back to the current context if the
 * requested context is missing. That fallback would send the release to the wrong cluster.
 */
final class KubeconfigReader {
    private static final Pattern URL_PATTERN = Pattern.compile("https?://[A-Za-z0-9._:\\[\\]%-]+(/[^\\s?#]*)?");

    private static final Pattern HOST_PATTERN =
            Pattern.compile("[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*|[0-9A-Fa-f]*(:[0-9A-Fa-f]*){2,7}");

    private final String name;
    private final List<KubeconfigPart> parts;

    /**
     * @param name identifies the merged kubeconfig in messages
     * @param parts the kubeconfig files in order; if several files define the same name, the first wins, as in kubectl
     */
    KubeconfigReader(String name, List<KubeconfigPart> parts) {
        this.name = name;
        this.parts = List.copyOf(parts);
    }

    List<String> contexts() {
        return names(KubeconfigPart::contexts);
    }

    Optional<String> currentContext() {
        return parts.stream().flatMap(part -> part.currentContext().stream()).findFirst();
    }

    Kubeconfigs.Address address(String wanted) {
        Entry<Context> context = find("context", wanted, KubeconfigPart::contexts);
        Entry<Cluster> cluster =
                find("cluster", context.named("cluster", Context::getCluster), KubeconfigPart::clusters);
        return new Kubeconfigs.Address(
                server(cluster),
                cluster.pem(
                        "certificate-authority",
                        cluster.value().getCertificateAuthorityData(),
                        cluster.value().getCertificateAuthority()),
                text(context.value().getNamespace()).orElse(""));
    }

    ApiEndpoint endpoint(String wanted) {
        Entry<Context> context = find("context", wanted, KubeconfigPart::contexts);
        String clusterName = context.named("cluster", Context::getCluster);
        Entry<Cluster> cluster = find("cluster", clusterName, KubeconfigPart::clusters);
        Entry<AuthInfo> user = find("user", context.named("user", Context::getUser), KubeconfigPart::users);
        rejectUnsupportedAuth(user);
        Cluster to = cluster.value();
        AuthInfo authInfo = user.value();
        KubeconfigUser identity = new KubeconfigUser(authInfo, user.part());
        ApiEndpoint.Connection connection = new ApiEndpoint.Connection(
                ApiEndpoint.trimmed(server(cluster)),
                cluster.pem("certificate-authority", to.getCertificateAuthorityData(), to.getCertificateAuthority()),
                user.pem("client-certificate", authInfo.getClientCertificateData(), authInfo.getClientCertificate()),
                user.pem("client-key", authInfo.getClientKeyData(), authInfo.getClientKey()),
                Boolean.TRUE.equals(to.getInsecureSkipTlsVerify()),
                text(to.getProxyUrl()),
                serverName(cluster),
                identity.impersonation());
        Optional<String> authorization = authorization(user);
        Optional<JsonNode> pluginConfig =
                Optional.ofNullable(cluster.part().pluginConfigs().get(clusterName));
        // As in client-go, a plugin runs only if the user has no other credentials and the connection is encrypted.
        boolean needsPlugin = authorization.isEmpty()
                && connection.certificate().isEmpty()
                && connection.server().startsWith("https://");
        return identity.plugin(ExecPlugin.describe(connection, pluginConfig))
                .filter(plugin -> needsPlugin)
                .map(plugin -> ApiEndpoint.plugin(connection, plugin))
                .orElseGet(() -> new ApiEndpoint(connection, authorization));
    }

    private static Optional<String> serverName(Entry<Cluster> cluster) {
        Optional<String> name = text(cluster.value().getTlsServerName());
        if (name.filter(HOST_PATTERN.asMatchPredicate().negate()).isPresent()) {
            throw cluster.invalid("cluster", "has an invalid 'tls-server-name'. Use a host name without a port");
        }
        return name;
    }

    /**
     * Returns the server URL. An invalid URL is not quoted in the error message, because the URL might contain a
     * password.
     */
    private static String server(Entry<Cluster> cluster) {
        String server =
                text(cluster.value().getServer()).orElseThrow(() -> cluster.invalid("cluster", "has no server URL"));
        if (Redaction.hasUserInfo(server)) {
            throw cluster.invalid(
                    "cluster",
                    "has a username or password in its server URL. Remove"
                            + " them, and configure a token for the kubeconfig user");
        }
        if (!URL_PATTERN.matcher(server).matches()) {
            throw cluster.invalid("cluster", "has an invalid server URL. Use a URL such as https://gd9-a.example:6443");
        }
        return server;
    }

    private <T> Entry<T> find(String what, String wanted, Function<KubeconfigPart, Map<String, T>> all) {
        for (KubeconfigPart part : parts) {
            T found = all.apply(part).get(wanted);
            if (found != null) {
                return new Entry<>(part, found);
            }
        }
        List<String> names = names(all);
        throw new CredentialsException(name + " has no " + what + " '" + wanted + "'"
                + NameSuggestions.hint(wanted, names)
                + (names.isEmpty() ? "" : ". Known " + what + "s: " + String.join(", ", names)));
    }

    private <T> List<String> names(Function<KubeconfigPart, Map<String, T>> all) {
        return parts.stream()
                .flatMap(part -> all.apply(part).keySet().stream())
                .distinct()
                .toList();
    }

    private static void rejectUnsupportedAuth(Entry<AuthInfo> user) {
        if (user.value().getAuthProvider() != null) {
            throw user.invalid(
                    "user", "has an auth-provider, which Kubernetes no longer supports. Use an exec plugin or a token");
        }
    }

    private static Optional<String> authorization(Entry<AuthInfo> user) {
        AuthInfo authInfo = user.value();
        Optional<String> token = text(authInfo.getToken()).or(() -> user.file("tokenFile", authInfo.getTokenFile()));
        if (token.isPresent()) {
            return token.map(t -> "Bearer " + t.strip());
        }
        return text(authInfo.getUsername())
                .map(username -> "Basic "
                        + Base64.getEncoder()
                                .encodeToString((username + ":" + Objects.toString(authInfo.getPassword(), ""))
                                        .getBytes(StandardCharsets.UTF_8)));
    }

    static Optional<String> text(@CheckForNull String value) {
        return Optional.ofNullable(value).filter(Predicate.not(String::isBlank));
    }

    /** An entry and the file that defines it. Paths in the entry are relative to that file. */
    private record Entry<T>(KubeconfigPart part, T value) {

        String named(String what, Function<T, String> name) {
            return text(name.apply(value)).orElseThrow(() -> invalid("context", "does not specify a " + what));
        }

        Optional<String> pem(String key, String data, String path) {
            try {
                return text(data)
                        .map(d -> new String(Base64.getMimeDecoder().decode(d), StandardCharsets.UTF_8))
                        .or(() -> file(key, path));
            } catch (IllegalArgumentException e) {
                throw new CredentialsException(part.name() + ": " + key + "-data is not valid Base64");
            }
        }

        Optional<String> file(String key, String path) {
            if (text(path).isEmpty()) {
                return Optional.empty();
            }
            Path from = part.file()
                    .orElseThrow(() -> new CredentialsException(part.name() + ": '" + key
                            + "' refers to a file, but a kubeconfig that is stored as a credential must be self-contained."
                            + " Create a self-contained kubeconfig with 'kubectl config view --raw --flatten'"));
            return Optional.of(ApiEndpoints.text(from.resolveSibling(path)));
        }

        CredentialsException invalid(String what, String problem) {
            return new CredentialsException(part.name() + ": the " + what + " " + problem);
        }
    }
}
