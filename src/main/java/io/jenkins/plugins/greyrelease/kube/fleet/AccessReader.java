package io.jenkins.plugins.greyrelease.kube.fleet;

import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Access;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import io.jenkins.plugins.greyrelease.yaml.YamlFields;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses a cluster's connection settings.
 *
 * @param credentialsKey the name of the key that holds the credentials ID
 * @param required whether connection settings are required
 */
record AccessReader(String credentialsKey, boolean required) {
    private static final Pattern URL =
            Pattern.compile("https?://(?:[^\\s/?#@:\\[\\]]+|\\[[0-9a-fA-F:.]+])(?::\\d+)?(?:/[^\\s?#]*)?");
    private static final Pattern BEFORE_HOST = Pattern.compile("(?s)^(https?://)?.*@");
    private static final Pattern QUERY = Pattern.compile("(?s)[?#].*");
    private static final String IN_CLUSTER = "inCluster";

    /** Parses the connection settings and records any problems. Returns empty if the cluster has no such settings. */
    Optional<Access> read(YamlFields fields) {
        Optional<String> context = fields.text("context");
        Optional<String> server = fields.text("server");
        Optional<String> authority = fields.text("caCertificate");
        Optional<String> id = fields.text(credentialsKey);
        if (fields.flag(IN_CLUSTER)) {
            for (String key : List.of("context", "server", "caCertificate", credentialsKey)) {
                fields.text(key).ifPresent(v -> fields.bad(key, "is not for a cluster with '" + IN_CLUSTER + "'"));
            }
            return Optional.of(new Access.InCluster());
        }
        authority.ifPresent(pem -> {
            if (server.isEmpty()) {
                fields.bad("caCertificate", "is only for a cluster with a 'server'");
            }
            certificate(fields, pem);
        });
        if (server.isPresent()) {
            return Optional.of(server(fields, server.get(), authority, id));
        }
        if (context.isPresent()) {
            if (required && id.isEmpty()) {
                fields.bad(credentialsKey, "is missing; a 'context' needs the id of its kubeconfig file");
            }
            return Optional.of(new Access.Kubeconfig(context.get(), id));
        }
        if (id.isPresent()) {
            fields.bad(
                    credentialsKey,
                    "is neither for a 'server' nor for a 'context'; a kubeconfig file needs the name of the context");
        } else if (required) {
            fields.bad(
                    credentialsKey,
                    "is missing; a cluster needs a kubeconfig file and a 'context' of it, or a 'server' with a token"
                            + " or client certificate, or '" + IN_CLUSTER + "'");
        }
        return Optional.empty();
    }

    private Access server(YamlFields fields, String server, Optional<String> authority, Optional<String> id) {
        fields.text("context")
                .ifPresent(c -> fields.bad("server", "a cluster has a 'context' or a 'server', not both"));
        url(fields, "server", server);
        if (id.isEmpty()) {
            fields.bad(credentialsKey, "is missing; a 'server' needs the id of its token or client certificate");
        }
        return new Access.Server(server, authority, id.orElse(""));
    }

    /** Records a problem if the text is not a PEM certificate. */
    static void certificate(YamlFields fields, String pem) {
        byte[] text = pem.getBytes(StandardCharsets.UTF_8);
        try {
            if (pem.contains("-----BEGIN CERTIFICATE-----")
                    && !CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(text))
                            .isEmpty()) {
                return;
            }
        } catch (CertificateException e) {
            fields.bad("caCertificate", "is no certificate in PEM form: " + e.getMessage());
            return;
        }
        fields.bad("caCertificate", "is no certificate in PEM form; it begins with -----BEGIN CERTIFICATE-----");
    }

    /** Records a problem if the value is not a valid server URL. */
    static void url(YamlFields fields, String key, String url) {
        if (Redaction.hasUserInfo(url)) {
            fields.bad(
                    key,
                    "'" + Redaction.withoutUserInfo(url) + "' has a user or password in it; addresses are shown to"
                            + " everybody: keep it as credentials, and name those");
        } else if (!URL.matcher(url).matches()) {
            fields.bad(key, "'" + redact(url) + "' is no address, such as https://harbor.example");
        }
    }

    /**
     * Returns the intended URL if it is obvious, for example if only the scheme is missing. Otherwise returns
     * {@link WrongEntry#INVALID_URL}.
     */
    static String guessUrl(String url) {
        return Stream.of(url, "https://" + url)
                .filter(each -> isUrl(each) && isUri(each))
                .findFirst()
                .orElse(WrongEntry.INVALID_URL);
    }

    static boolean isUrl(String url) {
        return URL.matcher(url).matches() && !Redaction.hasUserInfo(url);
    }

    /** Whether the URL parses as a URI with a host. */
    static boolean isUri(String url) {
        try {
            return new URI(url).getHost() != null;
        } catch (URISyntaxException e) {
            // the caller reports the error with its location
            return false;
        }
    }

    /** Masks anything in an invalid URL that could be a password or token, whatever characters it contains. */
    static String redact(String url) {
        String place = BEFORE_HOST.matcher(url).replaceFirst("$1" + Redaction.HIDDEN + "@");
        return QUERY.matcher(place).replaceFirst("?" + Redaction.HIDDEN);
    }
}
