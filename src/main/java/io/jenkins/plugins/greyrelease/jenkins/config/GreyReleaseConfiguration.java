package io.jenkins.plugins.greyrelease.jenkins.config;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import hudson.BulkChange;
import hudson.Extension;
import hudson.ExtensionList;
import hudson.ProxyConfiguration;
import hudson.model.Computer;
import hudson.model.Item;
import hudson.model.PersistentDescriptor;
import hudson.util.ListBoxModel;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.registry.LiveRegistries;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.client.ClusterCredentials;
import io.jenkins.plugins.greyrelease.kube.client.KubernetesFleet;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec.Access;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetAsWritten;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.NotifySpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.RegistrySpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec.ServiceSpec;
import io.jenkins.plugins.greyrelease.notify.Destination;
import io.jenkins.plugins.greyrelease.notify.Notice;
import io.jenkins.plugins.greyrelease.notify.NoticeDelivery;
import io.jenkins.plugins.greyrelease.notify.chat.SlackClick;
import io.jenkins.plugins.greyrelease.runtime.BuildInfo;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.sonar.GateWebhooks;
import io.jenkins.plugins.greyrelease.step.ExternalServices;
import io.jenkins.plugins.greyrelease.step.catalog.LiveDestinations;
import io.jenkins.plugins.greyrelease.step.catalog.LiveServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import jenkins.model.GlobalConfiguration;
import jenkins.model.Jenkins;
import net.sf.json.JSONObject;
import org.jenkinsci.Symbol;
import org.kohsuke.stapler.AncestorInPath;
import org.kohsuke.stapler.QueryParameter;
import org.kohsuke.stapler.StaplerRequest2;
import org.kohsuke.stapler.verb.POST;

/**
 * The fleet configuration, on the Jenkins system page and under {@code unclassified: greyRelease:} in Configuration as
 * Code. Invalid entries are stored, because rejecting them would prevent Jenkins from starting or the page from being
 * saved. {@link ConfigurationMonitor} reports invalid entries, and a step fails if it needs such an entry.
 *
 * <p>Thread-safe. Entries are replaced as a whole, never changed in place.
 */
@Extension
@Symbol("greyRelease")
public class GreyReleaseConfiguration extends GlobalConfiguration implements PersistentDescriptor {
    private static final Logger LOGGER = Logger.getLogger(GreyReleaseConfiguration.class.getName());
    /** Two threads are enough, because tasks only start calls and forward results. */
    private static final int THREADS = 2;

    private final transient Scheduler scheduler = new LiveScheduler(
            THREADS,
            e -> LOGGER.log(
                    Level.SEVERE, "Unexpected error in a cluster connection task. Please report this as a bug", e));
    private final transient ClusterCredentialsSource credentialsSource = ClusterCredentialsSource.ofJenkins();
    private final transient LiveFleet live = new LiveFleet(this::open);
    private final transient ServiceCredentialsSource serviceCredentials =
            new ServiceCredentialsSource(ClusterCredentialsSource::find);
    private final transient Extensions extensions = new InstalledExtensions();
    private final transient LiveServices liveServices = new LiveServices(
            ProxyConfiguration::newHttpClientBuilder, serviceCredentials::of, scheduler, new RandomIds(), extensions);
    private final transient LiveDestinations liveDestinations = new LiveDestinations(
            ProxyConfiguration::newHttpClientBuilder,
            serviceCredentials::of,
            serviceCredentials::secret,
            scheduler,
            new RandomIds(),
            extensions);
    private final transient MissingCredentials gone = new MissingCredentials(
            id -> ClusterCredentialsSource.find(id).isPresent(), Computer.threadPoolForRemoting, scheduler);
    private final transient RegistryCredentialsSource registryCredentials =
            new RegistryCredentialsSource(serviceCredentials);
    private final transient LiveRegistries liveRegistries = new LiveRegistries(
            ProxyConfiguration::newHttpClientBuilder, registryCredentials::of, scheduler, new RandomIds());
    private final transient RecentSecret webhookSecret = new RecentSecret(
            () -> spec().sonarqube()
                    .flatMap(ServiceSpec::webhookSecret)
                    .map(serviceCredentials::secret)
                    .orElse(""),
            scheduler,
            e -> LOGGER.log(Level.WARNING, "Cannot verify SonarQube webhooks: {0}", e.getMessage()));
    /** The secrets for verifying the signatures of Slack button clicks, keyed by credentials ID. */
    private final transient Map<String, RecentSecret> clickSecrets = new ConcurrentHashMap<>();

    private volatile FleetEntries entries;

    /** Jenkins creates the single instance. */
    public GreyReleaseConfiguration() {
        GreyPermissions.register();
    }

    public static GreyReleaseConfiguration get() {
        return ExtensionList.lookupSingleton(GreyReleaseConfiguration.class);
    }

    /** The system page shows this text. */
    public String build() {
        return BuildInfo.current().toString();
    }

    @Override
    public String getDisplayName() {
        return "Grey Release";
    }

    public List<ClusterEntry> getClusters() {
        return entries().getClusters();
    }

    public void setClusters(List<ClusterEntry> clusters) {
        change(entries -> entries.setClusters(clusters));
    }

    public List<RegistryEntry> getRegistries() {
        return entries().getRegistries();
    }

    public void setRegistries(List<RegistryEntry> registries) {
        change(entries -> entries.setRegistries(registries));
    }

    /** Returns the Jira server, or null if none is configured. */
    public @CheckForNull ServiceEntry getJira() {
        return entries().getJira();
    }

    public void setJira(ServiceEntry jira) {
        change(entries -> entries.setJira(jira));
    }

    /** Returns the SonarQube server, or null if none is configured. */
    public @CheckForNull ServiceEntry getSonarqube() {
        return entries().getSonarqube();
    }

    public void setSonarqube(ServiceEntry sonarqube) {
        change(entries -> entries.setSonarqube(sonarqube));
    }

    /** Returns the GitLab server to which deployed commits are reported, or null if none is configured. */
    public @CheckForNull ServiceEntry getGitlab() {
        return entries().getGitlab();
    }

    public void setGitlab(ServiceEntry gitlab) {
        change(entries -> entries.setGitlab(gitlab));
    }

    /** Returns the Prometheus server that has the pod metrics, or null if none is configured. */
    public @CheckForNull ServiceEntry getPrometheus() {
        return entries().getPrometheus();
    }

    public void setPrometheus(ServiceEntry prometheus) {
        change(entries -> entries.setPrometheus(prometheus));
    }

    /** Returns the CMDB, which has machine data such as racks, or null if none is configured. */
    public @CheckForNull ServiceEntry getCmdb() {
        return entries().getCmdb();
    }

    public void setCmdb(ServiceEntry cmdb) {
        change(entries -> entries.setCmdb(cmdb));
    }

    /** Returns the additional metric sources, in order. */
    public List<MetricsEntry> getMetrics() {
        return entries().getMetrics();
    }

    public void setMetrics(List<MetricsEntry> metrics) {
        change(entries -> entries.setMetrics(metrics));
    }

    /** Returns the settings for Dockerfile builds, or null if none are configured. */
    public @CheckForNull BuildsEntry getBuilds() {
        return entries().getBuilds();
    }

    public void setBuilds(BuildsEntry builds) {
        change(entries -> entries.setBuilds(builds));
    }

    /** Returns the notification destinations, in order. */
    public List<NotifyEntry> getNotify() {
        return entries().getNotify();
    }

    public void setNotify(List<NotifyEntry> notify) {
        change(entries -> entries.setNotify(notify));
    }

    /**
     * Whether a job needs a folder restriction to run releases. If so, one of the job's parent folders must have a
     * restriction that allows the release.
     */
    public boolean isOnlyRestrictedFolders() {
        return entries().isOnlyRestrictedFolders();
    }

    public void setOnlyRestrictedFolders(boolean onlyRestrictedFolders) {
        change(entries -> entries.setOnlyRestrictedFolders(onlyRestrictedFolders));
    }

    private FleetEntries entries() {
        FleetEntries current = entries;
        return current == null ? new FleetEntries() : current;
    }

    private synchronized void change(Consumer<FleetEntries> change) {
        FleetEntries changed = entries().copy();
        change.accept(changed);
        entries = changed;
        save();
    }

    /**
     * Returns the configured fleet, including the problems of its entries. It has no clusters if nothing is configured.
     */
    public FleetSpec spec() {
        return entries().parse().spec();
    }

    /** Returns all configuration problems, including missing credentials and extensions. Does not block. */
    List<String> problems() {
        FleetAsWritten reading = entries().parse();
        return Stream.of(reading.problems(), gone.of(reading.spec()), LiveServices.missing(reading.spec(), extensions))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the currently configured clusters. Each cluster connects on first use. The same cluster object is
     * returned as long as the cluster's configuration is unchanged. Does not block.
     */
    public Fleet fleet() {
        return live.of(spec());
    }

    /** Returns the currently configured external services. They use the Jenkins proxy, if any. Does not block. */
    public ExternalServices services() {
        return liveServices.of(spec(), proxy());
    }

    /** Returns the currently configured registries. They use the Jenkins proxy, if any. Does not block. */
    public Registries registries() {
        return liveRegistries.of(spec().registries(), proxy());
    }

    /**
     * Returns the currently configured notification destinations. They use the Jenkins proxy, if any. Does not block.
     */
    public List<Destination> destinations() {
        return liveDestinations.of(spec(), proxy());
    }

    private static Object proxy() {
        return Optional.<Object>ofNullable(Jenkins.get().getProxy()).orElse("none");
    }

    /**
     * Receives a SonarQube webhook.
     *
     * @param signature empty if the request is unsigned
     */
    public GateWebhooks.Receipt delivered(String signature, byte[] body) {
        return liveServices.deliveries().receive(webhookSecret.get(), signature, body);
    }

    /**
     * Returns the notification destinations whose signing secret matches the signature of a Slack button click. There
     * may be several, because all channels of one Slack app share a secret.
     */
    public List<NotifySpec> clicked(SlackClick.SignatureHeaders proof, byte[] body) {
        return spec().notifications().stream()
                .filter(each -> each.form().equals(NotifySpec.SLACK))
                .filter(each -> each.signedWith()
                        .filter(id -> proof.isValid(clickSecret(id), body, scheduler.now()))
                        .isPresent())
                .toList();
    }

    private String clickSecret(String id) {
        return clickSecrets
                .computeIfAbsent(
                        id,
                        secretId -> new RecentSecret(
                                () -> serviceCredentials.secret(secretId),
                                scheduler,
                                e -> LOGGER.log(
                                        Level.WARNING, "Cannot verify Slack button clicks: {0}", e.getMessage())))
                .get();
    }

    private Cluster open(ClusterSpec cluster) {
        FleetSpec singleClusterFleet = FleetSpec.of(List.of(cluster));
        return new KubernetesFleet(singleClusterFleet, this::credentials, scheduler)
                .fleet()
                .members()
                .get(0)
                .cluster();
    }

    /**
     * Returns a cluster's credentials. If the cluster's configuration entry was invalid when the client was created,
     * the entry is read again. This lets a user correct the entry even while a release that was resumed after a restart
     * is already using the client.
     */
    private ClusterCredentials credentials(ClusterSpec cluster) {
        boolean barred = cluster.access().orElse(null) instanceof Access.Invalid;
        return credentialsSource.of(barred ? spec().cluster(cluster.name()).orElse(cluster) : cluster);
    }

    /** Tests a cluster, even if its settings have not been saved yet; see {@link ConnectionCheck#of}. */
    CompletableFuture<ConnectionCheck> check(ClusterSpec cluster) {
        return ConnectionCheck.of(cluster, credentialsSource::of, scheduler);
    }

    /** Tests a registry, even if its settings have not been saved yet; see {@link RegistryCheck#of}. */
    CompletableFuture<String> check(RegistrySpec registry) {
        return RegistryCheck.of(registry, registryCredentials::of, ProxyConfiguration::newHttpClientBuilder, scheduler);
    }

    /**
     * Sends a test notification to a destination, even if its settings have not been saved yet. Fails with a
     * human-readable message.
     */
    CompletableFuture<Void> check(NotifySpec spec) {
        String url = Optional.ofNullable(Jenkins.get().getRootUrl()).orElse("");
        Notice testNotice = Notice.test(scheduler.now(), url, "an administrator sent a test notification");
        return NoticeDelivery.sendOnce(liveDestinations.of(spec), testNotice);
    }

    /** Saves the submitted system page. Overall/Manage is not enough, because an entry can run a credential plugin. */
    @Override
    public synchronized boolean configure(StaplerRequest2 request, JSONObject json) {
        Jenkins.get().checkPermission(Jenkins.ADMINISTER);
        entries = request.bindJSON(FleetEntries.class, json);
        save();
        return true;
    }

    /**
     * Returns the names that a form suggests for a field such as {@code clusters}. Only names that the job is allowed
     * to use are suggested.
     */
    @POST
    public ListBoxModel doNames(@AncestorInPath Item job, @QueryParameter String field) {
        ListBoxModel names = new ListBoxModel();
        FleetNames.of(field, job).forEach(name -> names.add(name, name));
        return names;
    }

    /** Saves the configuration. A bulk change, as made by Configuration as Code, is saved once at the end. */
    @Override
    public synchronized void save() {
        if (!BulkChange.contains(this)) {
            super.save();
        }
    }
}
