package io.jenkins.plugins.greyrelease.kube.fleet;

import io.fabric8.kubernetes.api.model.Quantity;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Simulate;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.BuildsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.MetricsSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.NotifySpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.ServiceSpec;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.yaml.YamlFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Parses a fleet from {@code fleet.yaml} or from the equivalent values of another front end, such as the Jenkins
 * configuration. The same validation rules apply to both. All problems are reported together, with line numbers if the
 * source is a file.
 */
public final class FleetReader {
    /** The tenant IDs that Grafana Mimir and Cortex accept. */
    private static final Pattern TENANT = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9!_.*'()-]{1,150}");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    private final Problems problems = new Problems();
    private final String credentialsKey;
    private final AccessReader access;

    /**
     * Creates a reader.
     *
     * @param file whether the source is a file. In a file, the connection settings of a cluster are optional, because a
     *     rehearsal (a simulated release) does not connect to the cluster
     */
    private FleetReader(boolean file) {
        this.credentialsKey = file ? "credentials" : "credentialsId";
        this.access = new AccessReader(credentialsKey, file);
    }

    /**
     * Parses a fleet file.
     *
     * @param file the file's name, for messages
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static FleetSpec read(String file, String text) {
        FleetReader reader = new FleetReader(true);
        YamlFields top = YamlFields.read("fleet", file, text, reader.problems);
        FleetSpec spec = reader.fleet(top);
        if (spec.clusters().isEmpty()) {
            top.bad("clusters", "must list at least one cluster");
        }
        reader.problems.throwIfAny("fleet");
        return spec;
    }

    /**
     * Parses a fleet from a front end other than a file, such as the Jenkins configuration. An empty fleet is valid,
     * but every cluster must have connection settings.
     *
     * @param what describes the source in messages
     * @param values the keys of {@code fleet.yaml}, with {@code credentialsId} in place of {@code credentials}; values
     *     are strings, booleans, lists and maps, or null if not set
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems, each prefixed with its
     *     path ({@code clusters[0].name: })
     */
    public static FleetSpec of(String what, Map<String, ?> values) {
        FleetReader reader = new FleetReader(false);
        FleetSpec spec = reader.fleet(YamlFields.of(values, reader.problems));
        reader.problems.throwIfAny(what);
        return spec;
    }

    /**
     * Parses a fleet like {@link #of}, but keeps invalid entries instead of throwing. Using an invalid entry later
     * fails with an error that describes its problems.
     *
     * @param values as for {@link #of}
     */
    public static FleetAsWritten readLeniently(Map<String, ?> values) {
        FleetReader reader = new FleetReader(false);
        FleetSpec read = reader.fleet(YamlFields.of(values, reader.problems));
        List<String> problems = reader.problems.found();
        return new FleetAsWritten(new InvalidEntries(problems).marked(read), problems);
    }

    /**
     * Returns a URL that is safe to store and display. Anything that could be a password or token in an invalid URL is
     * masked.
     */
    public static String withoutSecrets(String url) {
        return AccessReader.isUrl(url) ? url : AccessReader.redact(url);
    }

    /** Whether this is a valid cluster name: up to 63 letters, digits, {@code .}, {@code _} and {@code -}. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    private FleetSpec fleet(YamlFields top) {
        List<ClusterSpec> clusters = clusters(top);
        List<RegistrySpec> registries = new RegistryReader(credentialsKey).read(top);
        Optional<ServiceSpec> jira = top.child("jira").map(fields -> service(fields, "Jira"));
        Optional<ServiceSpec> sonarqube = top.child("sonarqube").map(fields -> service(fields, "SonarQube"));
        Optional<ServiceSpec> gitlab = top.child("gitlab").map(fields -> service(fields, "GitLab"));
        Optional<ServiceSpec> prometheus = top.child("prometheus").map(fields -> service(fields, "Prometheus"));
        Optional<ServiceSpec> cmdb = top.child("cmdb").map(fields -> service(fields, "CMDB"));
        List<MetricsSpec> metrics = metrics(top, prometheus.isPresent());
        List<String> names = clusters.stream().map(ClusterSpec::name).toList();
        Optional<BuildsSpec> builds =
                top.child("builds").map(fields -> BuildsReader.read(fields, names, credentialsKey));
        String secret = credentialsKey.equals("credentials") ? "secret" : "secretId";
        List<NotifySpec> notifications = new NotifyReader(credentialsKey, secret).read(top);
        // only files support "confirm"; Jenkins uses manualApproval instead
        boolean confirm = credentialsKey.equals("credentials") && top.flag("confirm");
        top.end();
        return new FleetSpec(
                clusters,
                registries,
                jira,
                sonarqube,
                gitlab,
                prometheus,
                cmdb,
                metrics,
                builds,
                notifications,
                confirm);
    }

    /**
     * Parses the metric sources.
     *
     * @param prometheus whether the top-level {@code prometheus} setting is present. If so, the name "prometheus" is
     *     not allowed for any other source
     */
    private List<MetricsSpec> metrics(YamlFields top, boolean prometheus) {
        List<MetricsSpec> metrics = new ArrayList<>();
        Map<String, String> names = new HashMap<>();
        for (YamlFields fields : top.children("metrics")) {
            String name = name(fields, names);
            if (prometheus && name.equalsIgnoreCase(MetricsSpec.PROMETHEUS)) {
                fields.bad(
                        "name",
                        "'" + name
                                + "' is already in use, because the 'prometheus' setting defines a metrics source with this name. Choose another name");
            }
            metrics.add(new MetricsSpec(name, fields.required("type"), service(fields, "metrics")));
        }
        return metrics;
    }

    private List<ClusterSpec> clusters(YamlFields top) {
        List<ClusterSpec> clusters = new ArrayList<>();
        Map<String, String> names = new HashMap<>();
        for (YamlFields fields : top.children("clusters")) {
            String name = name(fields, names);
            String idc = fields.text("idc").orElse("");
            clusters.add(new ClusterSpec(
                    name,
                    idc,
                    labels(fields),
                    namespaces(fields),
                    access.read(fields),
                    simulate(fields),
                    manifestKinds(fields),
                    fields.child("testEnvironments").map(EnvironmentsReader::read)));
            fields.end();
        }
        return clusters;
    }

    private static SortedMap<String, String> labels(YamlFields fields) {
        SortedMap<String, String> labels = fields.map("labels");
        for (String reserved : List.of("idc", "name")) {
            if (labels.containsKey(reserved)) {
                fields.bad(
                        "labels",
                        "'" + reserved + "' cannot be used as a label. Set '" + reserved
                                + "' as a field of the cluster instead");
            }
        }
        return labels;
    }

    private static List<String> namespaces(YamlFields fields) {
        List<String> namespaces = fields.texts("namespaces");
        for (String namespace : namespaces) {
            if (!NamePatterns.LABEL.matcher(namespace).matches()) {
                fields.bad(
                        "namespaces",
                        "'" + namespace
                                + "' is not a valid namespace name. Use at most 63 lower-case letters, digits and '-'");
            }
        }
        return namespaces;
    }

    private static List<String> manifestKinds(YamlFields fields) {
        List<String> resources = fields.texts("manifestKinds");
        for (String resource : resources) {
            if (!resource.matches("[a-z][a-z0-9-]*+(\\.[a-z0-9][a-z0-9-]*+){0,20}")) {
                fields.bad(
                        "manifestKinds",
                        "'" + resource + "' is not a valid resource name. Use the lower-case plural name and the API"
                                + " group, without a version, such as servicemonitors.monitoring.coreos.com");
            }
        }
        return resources;
    }

    /**
     * Parses and validates an entry's name. Two names that differ only in case are rejected, because file systems, DNS
     * and users treat them as the same name.
     */
    static String name(YamlFields fields, Map<String, String> names) {
        String name = fields.required("name");
        if (name.isEmpty()) {
            return name;
        }
        if (!isName(name)) {
            fields.bad(
                    "name",
                    "'" + name + "' is not a valid name. Use at most 63 letters, digits, '.', '_'"
                            + " and '-', and start and end with a letter or digit");
        }
        String other = names.putIfAbsent(name.toLowerCase(Locale.ROOT), name);
        if (name.equals(other)) {
            fields.bad("name", "'" + name + "' is used more than once");
        } else if (other != null) {
            fields.bad("name", "'" + name + "' differs from '" + other + "' only in letter case");
        }
        return name;
    }

    private Simulate simulate(YamlFields cluster) {
        Optional<YamlFields> given = cluster.child("simulate");
        if (given.isEmpty()) {
            return Simulate.DEFAULT;
        }
        YamlFields fields = given.get();
        Simulate defaults = Simulate.DEFAULT;
        int nodes = fields.integer("nodes", defaults.nodes(), 1, 5000);
        int racks = fields.integer("racks", Math.min(defaults.racks(), nodes), 1, nodes);
        Simulate simulate = new Simulate(
                nodes,
                racks,
                quantity(fields, "nodeCpu", defaults.nodeCpu()),
                quantity(fields, "nodeMemory", defaults.nodeMemory()),
                version(fields));
        fields.end();
        return simulate;
    }

    private static KubernetesVersion version(YamlFields fields) {
        Optional<String> text = fields.text("kubernetes");
        Optional<KubernetesVersion> version = text.flatMap(KubernetesVersion::supported);
        if (text.isPresent() && version.isEmpty()) {
            fields.bad("kubernetes", KubernetesVersion.notSupported(text.get()));
        }
        return version.orElse(KubernetesVersion.UNKNOWN);
    }

    /** Parses a Kubernetes quantity. If the quantity is invalid, records a problem and returns the default. */
    static String quantity(YamlFields fields, String key, String defaultValue) {
        String text = fields.text(key).orElse(defaultValue);
        try {
            if (Quantity.parse(text).getNumericalAmount().signum() > 0) {
                return text;
            }
        } catch (IllegalArgumentException e) {
            fields.bad(key, "'" + text + "' is not a valid quantity. Use a value such as 16, 500m or 64Gi");
            return defaultValue;
        }
        fields.bad(key, "'" + text + "' must be greater than 0");
        return defaultValue;
    }

    private ServiceSpec service(YamlFields fields, String system) {
        String url = fields.required("url");
        if (!url.isEmpty()) {
            AccessReader.url(fields, "url", url);
        }
        Optional<String> authority = fields.text("caCertificate");
        authority.ifPresent(pem -> AccessReader.certificate(fields, pem));
        String secret = credentialsKey.equals("credentials") ? "webhookSecret" : "webhookSecretId";
        ServiceSpec service = new ServiceSpec(
                url,
                fields.text(credentialsKey),
                authority,
                fields.text(secret),
                accounts(fields),
                fields.flag("publicComments"),
                tenant(fields),
                Optional.empty());
        if (!system.equals("SonarQube") && service.webhookSecret().isPresent()) {
            fields.bad(secret, "is supported only for SonarQube, where it is used to verify incoming webhooks");
        }
        if (!system.equals("Jira") && !service.accounts().isEmpty()) {
            fields.bad("accounts", "is supported only for Jira, where it identifies the users who approve in tickets");
        }
        if (!system.equals("Jira") && service.publicComments()) {
            fields.bad(
                    "publicComments",
                    "is supported only for Jira, where it controls the visibility of ticket comments");
        }
        if (!system.equals("Prometheus")
                && !system.equals("metrics")
                && service.tenant().isPresent()) {
            fields.bad("tenant", "is supported only for metric sources, where it selects the metrics to query");
        }
        fields.end();
        return service;
    }

    /** Parses the key {@code tenant}, which is the value of the header {@code X-Scope-OrgID}. */
    public static Optional<String> tenant(YamlFields fields) {
        Optional<String> tenant = fields.text("tenant");
        if (tenant.isPresent() && !Arrays.stream(tenant.get().split("\\|", -1)).allMatch(TENANT.asMatchPredicate())) {
            fields.bad(
                    "tenant",
                    "is not a valid tenant ID. Use up to 150 letters, digits and the characters !-_.*'(),"
                            + " and separate several tenants with '|'");
        }
        return tenant;
    }

    /** Parses the mapping from external accounts to local users. The keys are case-insensitive, like Jira usernames. */
    static SortedMap<String, String> accounts(YamlFields fields) {
        SortedMap<String, String> accounts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fields.map("accounts").forEach((account, person) -> {
            if (accounts.put(account, person) != null) {
                fields.bad("accounts", "'" + account + "' is listed twice (account names are not case-sensitive)");
            }
        });
        return accounts;
    }
}
