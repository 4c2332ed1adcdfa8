package io.jenkins.plugins.greyrelease.cli.init;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The texts of the generated files. They contain no credentials. */
record InitFiles(ReleaseStep step, String namespace, Targets targets) {
    /** Has its own directory, so that {@code kubectl apply -f .} does not apply these files. */
    static final String DIRECTORY = "grey-release";

    static final String RBAC = DIRECTORY + "/rbac.yaml";
    static final String JENKINS = DIRECTORY + "/jenkins.yaml";
    static final String COMMIT_SCRIPT = DIRECTORY + "/commit.sh";

    String fleet() {
        StringBuilder text =
                new StringBuilder("# The clusters that grey can release to. See docs/reference/fleet.md.\nclusters:\n");
        for (Targets.Target each : targets.clusters()) {
            text.append("  - name: ")
                    .append(Quotes.yaml(each.name()))
                    .append('\n')
                    .append(
                            each.context().isEmpty()
                                    ? "    # For a real cluster, set 'context' to a context of your kubeconfig."
                                    : "    context: " + Quotes.yaml(each.context()))
                    .append("\n    namespaces: [")
                    .append(Quotes.yaml(namespace))
                    .append("]\n");
        }
        return text.toString();
    }

    String jenkinsfile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "app: " + Quotes.groovy(step.app().app()),
                "namespace: " + Quotes.groovy(namespace),
                "clusters: "
                        + Quotes.groovy(targets.clusters().stream()
                                .map(Targets.Target::name)
                                .toList())));
        arguments.addAll(step.arguments());
        String parameters = "";
        if (!step.image().isEmpty()) {
            arguments.add("image: params.IMAGE" + (step.isImageOptional() ? " ?: null" : ""));
            parameters = "  parameters {\n    string(name: 'IMAGE', defaultValue: "
                    + (step.isImageOptional()
                            ? "'', description: 'The image to release, if not the one in the manifests'"
                            : Quotes.groovy(step.image()) + ", description: 'The image to release'")
                    + ")\n  }\n";
        }
        arguments.add(step.app().isRecreated() ? "batches: ['rest']" : "batches: [1, 'rest']");
        return resource("pipeline.txt")
                .formatted(
                        step.app().name(),
                        parameters,
                        String.join(",\n", arguments).indent(12).stripTrailing());
    }

    /** Combines the files of {@code examples/rbac} that the release needs, and binds their roles. */
    String rbac() throws IOException {
        List<String> roles = new ArrayList<>(List.of("release"));
        if (step.appliesObjects()) {
            roles.add("manifests");
        }
        if (step.kinds().contains("StatefulSet")) {
            roles.add("statefulsets");
        }
        List<String> parts = new ArrayList<>(List.of(
                "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: grey-release\n",
                example("account"),
                example("freezes")));
        if (step.kinds().contains("DaemonSet")) {
            roles.add("daemonsets");
            parts.add(example("daemonset-nodes"));
        }
        for (String role : roles) {
            parts.add(example(role));
            parts.add(example("binding")
                    .replace("  name: grey-release\n", "  name: grey-" + role + "\n")
                    .replace("namespace: shop", "namespace: " + Quotes.yaml(namespace)));
        }
        return "# The account with which Jenkins releases to the namespace " + namespace
                + ", which must exist. Apply this file in each cluster.\n" + String.join("---\n", parts);
    }

    /** Omits the comment at the top, which explains how to apply the file on its own. */
    private static String example(String name) throws IOException {
        return resource("rbac/" + name + ".yaml").replaceFirst("\\A(#.*\n)+", "");
    }

    private static String resource(String name) throws IOException {
        try (InputStream file = InitFiles.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).replace("\r", "");
        }
    }

    /** Defines no credentials, because Configuration as Code would replace all existing credentials of Jenkins. */
    String jenkins() {
        StringBuilder text = new StringBuilder("""
                # Configuration as Code for Jenkins. This list replaces any clusters that Jenkins already has.
                # For each cluster, add the output of this command to Jenkins as a secret text with the scope System:
                #   kubectl --namespace grey-release get secret grey-token --output 'go-template={{.data.token | base64decode}}'
                unclassified:
                  greyRelease:
                    clusters:
                """);
        for (Targets.Target each : targets.clusters()) {
            text.append("      - name: ")
                    .append(Quotes.yaml(each.name()))
                    .append("\n        namespaces: [")
                    .append(Quotes.yaml(namespace))
                    .append("]\n        credentialsId: ")
                    .append(Quotes.yaml(each.name() + "-token"))
                    .append(
                            each.server().isEmpty()
                                    ? "\n        # Set 'server' to the URL of the API server."
                                    : "\n        server: " + Quotes.yaml(each.server()))
                    .append('\n');
            each.caCertificate().ifPresent(pem -> text.append("        caCertificate: |\n")
                    .append(certificates(pem).indent(10)));
        }
        return text.toString();
    }

    /** A file with a certificate authority can also contain its private key. */
    private static String certificates(String pem) {
        return Pattern.compile("-----BEGIN CERTIFICATE-----[\\w+/=\\s]+-----END CERTIFICATE-----")
                .matcher(pem)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }
}
