package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.http.RetryPolicy;
import io.jenkins.plugins.greyrelease.http.RetryingClient;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.http.TrustingClients;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.registry.LiveRegistries;
import io.jenkins.plugins.greyrelease.kube.client.ClusterCredentials;
import io.jenkins.plugins.greyrelease.kube.client.Kubeconfigs;
import io.jenkins.plugins.greyrelease.kube.client.KubernetesFleet;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSelection;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Access;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Simulate;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.notify.Destination;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.catalog.LiveDestinations;
import io.jenkins.plugins.greyrelease.step.catalog.LiveServices;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options that select real clusters and their credentials, from either a {@code fleet.yaml} or kubeconfig contexts.
 * The kubeconfig's current context is never used implicitly, because it can change.
 */
public final class FleetOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--fleet",
            paramLabel = "FILE",
            description = "Path to the fleet.yaml that defines the clusters and how to connect to them"
                    + " (default: $$GREY_FLEET, or fleet.yaml in the current directory).")
    private Path fleet;

    @Option(
            names = "--context",
            split = ",",
            completionCandidates = CompletionCandidates.Contexts.class,
            paramLabel = "[NAME=]CONTEXT",
            description = "Kubeconfig contexts to use as clusters, instead of --fleet. Each"
                    + " cluster is named after its context unless NAME is given.")
    private List<String> contexts = List.of();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Path to the kubeconfig file (default: $$KUBECONFIG, or ~/.kube/config).")
    private Path kubeconfig;

    @Option(
            names = "--credentials",
            paramLabel = "DIR",
            description = "Directory with one file for each credentials name that fleet.yaml uses. A"
                    + " cluster's file contains a token, a kubeconfig, or a certificate and key in"
                    + " PEM format. A registry's file contains user:password or a token. If a"
                    + " registry has no 'credentials', Docker's config.json is used.")
    private Path credentials;

    @Option(
            names = "--clusters",
            split = ",",
            completionCandidates = CompletionCandidates.Clusters.class,
            paramLabel = "NAME|LABEL:VALUE",
            description =
                    "Ordered list of clusters to select from the fleet. Use names or labels, such as gd9-a,stage:prod (default: all clusters).")
    private List<String> clusters = List.of();

    private final Connections.Factory connections;
    private boolean confirm;

    /** Creates options that connect to the real systems instead of a simulation. */
    public FleetOptions() {
        this(Connections.Factory.LIVE);
    }

    public FleetOptions(Connections.Factory connections) {
        this.connections = connections;
    }

    /**
     * Connects to the systems of a fleet. The caller closes the result.
     *
     * @param onError receives exceptions thrown by the scheduler's tasks
     */
    public Connections connect(FleetSpec checked, int threads, Consumer<Throwable> onError) {
        Connections opened = connections.open(this, checked, threads, onError);
        return spec != null && DryRunOption.isSetIn(spec) ? opened.forDryRun() : opened;
    }

    /** Whether a release needs confirmation, according to the most recently read fleet configuration. */
    public boolean requiresConfirmation() {
        return confirm;
    }

    /**
     * Whether {@code --fleet} or {@code --context} was specified. If not, the clusters come from {@code $GREY_FLEET} or
     * the default fleet file.
     */
    public boolean named() {
        return fleet != null || !contexts.isEmpty();
    }

    /** Returns these options as arguments for another command, without {@code --clusters}. */
    public List<String> toArguments() {
        List<String> arguments = new ArrayList<>();
        add(arguments, "--fleet", fleet);
        add(arguments, "--context", contexts.isEmpty() ? null : String.join(",", contexts));
        add(arguments, "--kubeconfig", kubeconfig);
        add(arguments, "--credentials", credentials);
        return arguments;
    }

    private static void add(List<String> arguments, String option, Object value) {
        if (value != null) {
            arguments.addAll(List.of(option, value.toString()));
        }
    }

    /**
     * Whether the user selected specific clusters with {@code --clusters} or {@code --context}. If so, the app might
     * also run in clusters that this command does not see.
     */
    public boolean selectsClusters() {
        return !clusters.isEmpty() || !contexts.isEmpty();
    }

    /**
     * Returns the selected clusters in order. Validates their access configuration without sending any request.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing every problem
     */
    public FleetSpec spec() throws IOException {
        FleetSpec chosen = chosen(wholeFleet());
        Problems problems = new Problems();
        ClusterCredentialsResolver credentialsSource = credentialsSource();
        for (ClusterSpec each : chosen.clusters()) {
            try {
                credentialsSource.of(each);
            } catch (IllegalStateException e) {
                problems.add("cluster " + each.name() + ": " + e.getMessage());
            }
        }
        problems.throwIfAny("clusters");
        checkExtensions(chosen);
        return chosen;
    }

    /** Rejects a fleet that names an extension that is not installed. */
    public static void checkExtensions(FleetSpec fleet) {
        Problems problems = new Problems();
        LiveServices.missing(fleet, ExtensionJars.installed()).forEach(problems::add);
        problems.throwIfAny("fleet");
    }

    /** The values of {@code --clusters}. */
    public List<String> selectors() {
        return List.copyOf(clusters);
    }

    /** Restricts the fleet to the clusters selected by {@code --clusters}. */
    public FleetSpec chosen(FleetSpec all) {
        return all.with(ClusterSelection.of(all.clusters(), clusters));
    }

    /** The fleet with all its clusters. Does not read any kubeconfig or credentials. */
    public FleetSpec wholeFleet() throws IOException {
        if (fleet == null && contexts.isEmpty()) {
            fleet = defaultFleetFile(System.getenv("GREY_FLEET"), Path.of("fleet.yaml"))
                    .orElse(null);
        }
        if (fleet == null == contexts.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    fleet == null
                            ? "no clusters specified. Use --fleet FILE, set $GREY_FLEET, put a fleet.yaml"
                                    + " in the current directory, or use --context with contexts from " + kubeconfigs()
                            : "--fleet and --context cannot be combined. Set the contexts in fleet.yaml instead");
        }
        FleetSpec all = fleet == null ? ofContexts() : FleetReader.read(fleet.toString(), TextFiles.read(fleet));
        confirm = all.confirm();
        return all;
    }

    /**
     * Returns the default fleet file.
     *
     * @param named the value of {@code GREY_FLEET}, or null
     * @param localFile the file in the working directory, which need not exist
     */
    static Optional<Path> defaultFleetFile(String named, Path localFile) {
        return named == null || named.isBlank()
                ? Optional.of(localFile).filter(Files::isRegularFile)
                : Optional.of(Path.of(named));
    }

    /**
     * Opens clients for the clusters of {@link #spec}. The caller must close the result. Credentials are reread every
     * 30 seconds to pick up rotated tokens.
     */
    public KubernetesFleet open(FleetSpec checked, Scheduler scheduler) {
        return new KubernetesFleet(checked, credentialsSource()::of, scheduler, new LoginTerminal());
    }

    /** Returns the kubeconfigs of the clusters of {@link #spec}, for Helm and scripts. */
    public ToolKubeconfigs toolKubeconfigs(FleetSpec checked) {
        Map<String, ClusterCredentials.KubeconfigFile> found = new TreeMap<>();
        for (ClusterSpec cluster : checked.clusters()) {
            if (cluster.access().orElse(null) instanceof Access.Kubeconfig config) {
                found.put(
                        cluster.name(),
                        new ClusterCredentials.KubeconfigFile(
                                credentialsSource().filesOf(config).files(), config.context()));
            }
        }
        return new ToolKubeconfigs(Optional.ofNullable(kubeconfig), found);
    }

    /** Creates clients for the fleet's external services without sending any request. */
    public ExternalServices services(FleetSpec checked, Scheduler scheduler) {
        return new LiveServices(
                        FleetOptions::client,
                        new CredentialsFolder(Optional.ofNullable(credentials))::credentials,
                        scheduler,
                        new RandomIds(),
                        ExtensionJars.installed())
                .of(checked, "");
    }

    /**
     * Reads the credentials with the given name from the credentials directory. Use this method for external services
     * that are not listed in the fleet configuration.
     */
    public ServiceLogin credentials(String name) {
        return new CredentialsFolder(Optional.ofNullable(credentials)).credentials(name);
    }

    /**
     * Returns an HTTP client that does not retry. Use it for external services that are not listed in the fleet
     * configuration.
     */
    public RetryingClient client(Scheduler scheduler) {
        return new TrustingClients(FleetOptions::client, scheduler, new RandomIds())
                .trusting(Optional.empty())
                .repeating(RetryPolicy.USUAL.once());
    }

    /** Returns the notification destinations configured in {@link #spec}. */
    public List<Destination> destinations(FleetSpec checked, Scheduler scheduler) {
        CredentialsFolder folder = new CredentialsFolder(Optional.ofNullable(credentials));
        return new LiveDestinations(
                        FleetOptions::client,
                        folder::credentials,
                        folder::secret,
                        scheduler,
                        new RandomIds(),
                        ExtensionJars.installed())
                .of(checked, "");
    }

    /** Creates clients for the registries of {@link #spec} without sending any request. */
    public Registries registries(FleetSpec checked, Scheduler scheduler) {
        DockerCredentials docker = DockerCredentials.of(System.getenv(), Path.of(System.getProperty("user.home")));
        LocalRegistryCredentials own =
                new LocalRegistryCredentials(docker, new CredentialsFolder(Optional.ofNullable(credentials)));
        return new LiveRegistries(FleetOptions::client, own::of, scheduler, new RandomIds())
                .of(checked.registries(), "");
    }

    /** Uses the proxy from the system properties, like other Java clients. */
    private static HttpClient.Builder client() {
        return HttpClient.newBuilder().proxy(ProxySelector.getDefault()).authenticator(new ProxyUser(System.getenv()));
    }

    private ClusterCredentialsResolver credentialsSource() {
        return new ClusterCredentialsResolver(kubeconfigs(), Optional.ofNullable(credentials));
    }

    private Kubeconfigs kubeconfigs() {
        return kubeconfigs(kubeconfig);
    }

    /** @param kubeconfig the value of {@code --kubeconfig}, or null to use the same files as kubectl */
    public static Kubeconfigs kubeconfigs(Path kubeconfig) {
        return kubeconfig != null
                ? new Kubeconfigs(List.of(kubeconfig))
                : Kubeconfigs.of(System.getenv(), Path.of(System.getProperty("user.home")));
    }

    private FleetSpec ofContexts() {
        Problems problems = new Problems();
        List<ClusterSpec> specs = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (String term : contexts) {
            int separator = term.indexOf('=');
            String name = separator < 0 ? term : term.substring(0, separator);
            if (!FleetReader.isName(name)) {
                problems.bad(
                        "--context",
                        term,
                        "'" + name + "' is not a valid cluster name. Use NAME=CONTEXT to assign a valid name");
            } else if (names.stream().anyMatch(name::equalsIgnoreCase)) {
                problems.bad("--context", term, "duplicate cluster name. Use NAME=CONTEXT to assign a different name");
            }
            names.add(name);
            Access access = new Access.Kubeconfig(term.substring(separator + 1), Optional.empty());
            specs.add(new ClusterSpec(name, "", new TreeMap<>(), List.of(), Optional.of(access), Simulate.DEFAULT));
        }
        problems.throwIfAny("clusters");
        return FleetSpec.of(specs);
    }

    /** Resolves cluster credentials from local files. Errors are thrown as an {@link IllegalStateException}. */
    private record ClusterCredentialsResolver(Kubeconfigs kubeconfigs, Optional<Path> credentials) {

        ClusterCredentials of(ClusterSpec cluster) {
            Access access = cluster.access()
                    .orElseThrow(() -> new IllegalStateException(
                            "the fleet does not specify how to connect to this cluster. Set 'context'"
                                    + " to a kubeconfig context, or set 'server' and 'credentials'"));
            if (access instanceof Access.Kubeconfig config) {
                return filesOf(config).credentials(config.context());
            } else if (access instanceof Access.Server server) {
                return resolveCredentials(server);
            }
            return ClusterCredentials.ServiceAccount.mounted();
        }

        Kubeconfigs filesOf(Access.Kubeconfig config) {
            return config.credentials()
                    .map(id -> new Kubeconfigs(List.of(file(id))))
                    .orElse(kubeconfigs);
        }

        private ClusterCredentials resolveCredentials(Access.Server server) {
            Path file = file(server.credentials());
            String text;
            try {
                text = TextFiles.read(file);
            } catch (IOException e) {
                throw new IllegalStateException(
                        "cannot read " + file + ": " + e.getClass().getSimpleName(), e);
            }
            String certificates = blocks(text, "CERTIFICATE");
            return certificates.isEmpty()
                    ? new ClusterCredentials.Token(server.url(), server.caCertificate(), text.strip())
                    : new ClusterCredentials.Certificate(
                            server.url(), server.caCertificate(), certificates, blocks(text, "[A-Z ]*PRIVATE KEY"));
        }

        private static String blocks(String pem, String typePattern) {
            return Pattern.compile(
                            "-----BEGIN " + typePattern + "-----.*?-----END " + typePattern + "-----", Pattern.DOTALL)
                    .matcher(pem)
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.joining("\n"));
        }

        private Path file(String id) {
            return credentials
                    .orElseThrow(() -> new IllegalStateException("the credentials '" + id
                            + "' are required. Use --credentials to specify the directory that contains them"))
                    .resolve(id);
        }
    }

    /** Returns the command that these options belong to. */
    public CommandSpec command() {
        return spec;
    }
}
