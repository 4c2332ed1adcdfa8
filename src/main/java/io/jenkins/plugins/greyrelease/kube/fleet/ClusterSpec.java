package io.jenkins.plugins.greyrelease.kube.fleet;

import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration of one cluster in a fleet.
 *
 * @param name unique in the fleet, ignoring case; up to 63 letters, digits, {@code .}, {@code _} and {@code -}
 * @param idc the data centre; empty if not set
 * @param labels additional labels by which a release can select the cluster
 * @param namespaces the namespaces in which releases are allowed; empty for all
 * @param access the connection settings; empty for a cluster that is used only in rehearsals (simulated releases)
 * @param simulate the cluster's size in rehearsals
 * @param manifestKinds the resources that a release is allowed to apply in addition to the default ones, such as
 *     {@code servicemonitors.monitoring.coreos.com}
 * @param testEnvironments empty if test environments are not allowed in the cluster
 */
public record ClusterSpec(
        String name,
        String idc,
        SortedMap<String, String> labels,
        List<String> namespaces,
        Optional<Access> access,
        Simulate simulate,
        List<String> manifestKinds,
        Optional<EnvironmentsSpec> testEnvironments) {

    public ClusterSpec {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        namespaces = List.copyOf(namespaces);
        manifestKinds = List.copyOf(manifestKinds);
    }

    /** Creates a cluster that allows only the default kinds in manifests, and no test environments. */
    public ClusterSpec(
            String name,
            String idc,
            SortedMap<String, String> labels,
            List<String> namespaces,
            Optional<Access> access,
            Simulate simulate) {
        this(name, idc, labels, namespaces, access, simulate, List.of(), Optional.empty());
    }

    /** Creates a rehearsal-only cluster that has only a name. */
    public static ClusterSpec simulated(String name) {
        return new ClusterSpec(name, "", new TreeMap<>(), List.of(), Optional.empty(), Simulate.DEFAULT);
    }

    /** Returns this cluster with another Kubernetes version in simulations. */
    public ClusterSpec simulating(KubernetesVersion version) {
        Simulate changed =
                new Simulate(simulate.nodes(), simulate.racks(), simulate.nodeCpu(), simulate.nodeMemory(), version);
        return new ClusterSpec(name, idc, labels, namespaces, access, changed, manifestKinds, testEnvironments);
    }

    /** Returns this cluster with only one namespace. */
    public ClusterSpec limitedTo(String namespace) {
        return new ClusterSpec(
                name, idc, labels, List.of(namespace), access, simulate, manifestKinds, testEnvironments);
    }

    /** Returns this cluster with the permission to create test environments. */
    public ClusterSpec withTestEnvironments(EnvironmentsSpec settings) {
        return new ClusterSpec(name, idc, labels, namespaces, access, simulate, manifestKinds, Optional.of(settings));
    }

    /** Whether releases are allowed to make changes in the given namespace. */
    public boolean allows(String namespace) {
        return namespaces.isEmpty() || namespaces.contains(namespace);
    }

    /** The value of a label; {@code idc} and {@code name} count as labels. */
    public Optional<String> label(String key) {
        return switch (key) {
            case "idc" -> Optional.of(idc).filter(value -> !value.isEmpty());
            case "name" -> Optional.of(name);
            default -> Optional.ofNullable(labels.get(key));
        };
    }

    /**
     * Whether the cluster matches a selector.
     *
     * @param term a name, or a {@code label:value} selector such as {@code idc:gd9}
     */
    public boolean matches(String term) {
        int colon = term.indexOf(':');
        return colon < 0
                ? name.equals(term)
                : label(term.substring(0, colon).strip())
                        .filter(term.substring(colon + 1).strip()::equals)
                        .isPresent();
    }

    /**
     * Returns true if it is unknown whether this cluster matches the given label selector. That is the case if the
     * configured labels of the cluster could not be parsed, and the cluster has no value for the selector's label.
     */
    boolean mightMatch(String term) {
        return access.orElse(null) instanceof Access.Invalid barred
                && barred.wrong().isAbout("labels")
                && label(term.substring(0, term.indexOf(':')).strip()).isEmpty();
    }

    /** Returns the labels, including the data centre. */
    Map<String, String> allLabels() {
        SortedMap<String, String> all = new TreeMap<>(labels);
        label("idc").ifPresent(value -> all.put("idc", value));
        return all;
    }

    /** A cluster's connection settings. Credentials are referenced by ID and resolved on use. */
    public sealed interface Access {
        /**
         * A kubeconfig context. The context must be named explicitly, because a kubeconfig's current context can
         * change.
         *
         * @param credentials the ID of the kubeconfig credential; empty for the local user's kubeconfig
         */
        record Kubeconfig(String context, Optional<String> credentials) implements Access {}

        /**
         * An API server with explicit credentials.
         *
         * @param url the API server's HTTPS URL
         * @param caCertificate PEM text; empty to use the Java runtime's trust store
         * @param credentials the ID of the token or client certificate
         */
        record Server(String url, Optional<String> caCertificate, String credentials) implements Access {}

        /**
         * An API server whose credentials come from a credential plugin. Only the Jenkins configuration supports this.
         *
         * @param url as in {@link Server}
         * @param caCertificate as in {@link Server}
         */
        record Plugin(String url, Optional<String> caCertificate, Exec exec) implements Access {}

        /** The cluster that this process runs in. The process authenticates with the service account of its own pod. */
        record InCluster() implements Access {}

        /** Marks a cluster that cannot be used because its configuration is invalid. */
        record Invalid(InvalidEntry wrong) implements Access {}
    }

    /**
     * The command of a credential plugin.
     *
     * @param apiVersion {@code v1} or {@code v1beta1}
     * @param variables the environment variables. An empty value stands for the variable's value in this process
     * @param secrets maps the names of additional variables to the IDs of the credentials that hold their values
     */
    public record Exec(
            String apiVersion,
            String command,
            List<String> args,
            Map<String, Optional<String>> variables,
            Map<String, String> secrets) {
        public Exec {
            args = List.copyOf(args);
            variables = Map.copyOf(variables);
            secrets = Map.copyOf(secrets);
        }

        @Override
        public String toString() {
            return "the credential plugin '" + command + "'";
        }
    }

    /**
     * The nodes and the version of a simulated cluster.
     *
     * @param nodes 1 to 5000
     * @param racks 1 to {@code nodes}; nodes are assigned to racks round-robin
     * @param nodeCpu a Kubernetes quantity
     * @param nodeMemory a Kubernetes quantity
     * @param kubernetes the simulated version; {@link KubernetesVersion#UNKNOWN} accepts the fields of all versions
     */
    public record Simulate(int nodes, int racks, String nodeCpu, String nodeMemory, KubernetesVersion kubernetes) {
        /** Six nodes in three racks, 16 cores and 64 GiB each. */
        public static final Simulate DEFAULT = new Simulate(6, 3, "16", "64Gi");

        public Simulate(int nodes, int racks, String nodeCpu, String nodeMemory) {
            this(nodes, racks, nodeCpu, nodeMemory, KubernetesVersion.UNKNOWN);
        }
    }
}
