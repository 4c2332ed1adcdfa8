package io.jenkins.plugins.greyrelease.cli.init;

import io.jenkins.plugins.greyrelease.kube.client.Kubeconfigs;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The clusters of the generated configuration.
 *
 * @param namespace the default namespace of the first context; empty if it has none
 */
record Targets(List<Target> clusters, String namespace) {

    /**
     * One cluster.
     *
     * @param context the kubeconfig context; empty if it is unknown
     * @param server the URL of the API server; empty if it is unknown
     */
    record Target(String name, String context, String server, Optional<String> caCertificate) {}

    /**
     * Uses the given contexts, or else only the current one. A kubeconfig often also holds production clusters, which
     * must not end up in a first release by accident.
     */
    static Targets of(Kubeconfigs kubeconfigs, List<String> wanted, Consumer<String> notes) {
        boolean exists = kubeconfigs.files().stream().anyMatch(Files::exists);
        List<String> known = exists ? kubeconfigs.contexts() : List.of();
        List<String> terms = !wanted.isEmpty() || !exists
                ? wanted
                : kubeconfigs.currentContext().filter(known::contains).map(each -> toName(each) + "=" + each).stream()
                        .toList();
        if (terms.isEmpty()) {
            notes.accept("there is no current context in " + kubeconfigs
                    + ", so the fleet has one cluster that can only be simulated");
            return new Targets(List.of(new Target("example", "", "", Optional.empty())), "");
        }
        Problems problems = new Problems();
        List<Target> targets = new ArrayList<>();
        for (String term : terms) {
            int separator = term.indexOf('=');
            String context = term.substring(separator + 1);
            String name = separator < 0 ? toName(context) : term.substring(0, separator);
            if (!FleetReader.isName(name)
                    || targets.stream().anyMatch(each -> each.name().equalsIgnoreCase(name))) {
                problems.bad(
                        "--context",
                        term,
                        "the cluster name '" + name
                                + "' is invalid or used twice. Use NAME=CONTEXT to assign another name");
            }
            Kubeconfigs.Address address = kubeconfigs.address(context);
            targets.add(new Target(name, context, address.server(), address.caCertificate()));
        }
        problems.throwIfAny("clusters");
        if (wanted.isEmpty() && known.size() > 1) {
            notes.accept(
                    "the fleet has only the current context. To release to other contexts too, add them to the generated files, or start with --context A,B");
        }
        return new Targets(
                targets, kubeconfigs.address(targets.get(0).context()).namespace());
    }

    /** Uses the clusters of an existing fleet file. */
    static Targets of(FleetSpec fleet, Kubeconfigs kubeconfigs) {
        List<String> known = kubeconfigs.files().stream().anyMatch(Files::exists) ? kubeconfigs.contexts() : List.of();
        List<Target> targets = new ArrayList<>();
        for (ClusterSpec cluster : fleet.clusters()) {
            ClusterSpec.Access access = cluster.access().orElse(null);
            if (access instanceof ClusterSpec.Access.Server server) {
                targets.add(new Target(cluster.name(), "", server.url(), server.caCertificate()));
            } else if (access instanceof ClusterSpec.Access.Kubeconfig config
                    && config.credentials().isEmpty()
                    && known.contains(config.context())) {
                Kubeconfigs.Address address = kubeconfigs.address(config.context());
                targets.add(new Target(cluster.name(), config.context(), address.server(), address.caCertificate()));
            } else {
                targets.add(new Target(cluster.name(), "", "", Optional.empty()));
            }
        }
        return new Targets(
                targets,
                fleet.clusters().get(0).namespaces().stream().findFirst().orElse(""));
    }

    /** Derives a DNS label from a text such as {@code arn:aws:eks:eu-west-1:1234:cluster/shop}. */
    static String toName(String text) {
        String name = text.substring(text.lastIndexOf('/') + 1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        name = name.substring(0, Math.min(name.length(), NamePatterns.MAX_LABEL_LENGTH))
                .replaceAll("^-|-$", "");
        return name.isEmpty() ? "app" : name;
    }
}
