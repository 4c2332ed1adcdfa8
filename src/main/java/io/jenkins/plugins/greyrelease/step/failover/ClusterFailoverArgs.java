package io.jenkins.plugins.greyrelease.step.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverScope;
import io.jenkins.plugins.greyrelease.failover.FailoverSettings;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The arguments of {@code clusterFailover}.
 *
 * @param from the source clusters, as names or {@code label:value}
 * @param to the candidate target clusters
 * @param namespaces the namespaces of the apps to move; at least one
 * @param apps names or {@code namespace/name}; empty for all apps
 * @param settings the failover options
 */
public record ClusterFailoverArgs(
        List<String> from, List<String> to, List<String> namespaces, List<String> apps, FailoverSettings settings)
        implements StepTask {
    private static final Duration MIN_HOLD = Duration.ofSeconds(10);

    static final Parameter<List<String>> FROM = Parameter.texts("from", "Source clusters")
            .required()
            .help("Clusters to move the apps from, as names or selectors such as 'idc:gd9'.");
    static final Parameter<List<String>> TO = Parameter.texts("to", "Target clusters")
            .required()
            .help("Clusters that the apps can be moved to. Each app is moved to one of these clusters.");
    static final Parameter<List<String>> NAMESPACES = Parameter.texts("namespaces", "Namespaces")
            .required()
            .help("Namespaces whose apps are moved.")
            .checkLast(
                    names -> names.stream().allMatch(NamePatterns.LABEL.asMatchPredicate()),
                    NamePatterns.LABEL_ALLOWED);
    static final Parameter<List<String>> APPS = Parameter.texts("apps", "Applications")
            .ifAbsent("all Deployments that have pods")
            .help("Names of the Deployments to move. If a name exists in several"
                    + " namespaces, include the namespace, as in 'shop/cart'.")
            .checkLast(
                    apps -> apps.stream().allMatch(ClusterFailoverArgs::isApp),
                    "must be Deployment names, such as 'cart' or 'shop/cart'");
    static final Parameter<Boolean> PARTLY = Parameter.flag("partly", "Allow a partial failover")
            .help("Whether to continue if some apps cannot be moved. If true, the"
                    + " other apps are moved. If false, no app is moved.");
    static final Parameter<Duration> HOLD = Parameter.duration("hold", "Overlap time")
            .byDefault(MIN_HOLD)
            .help(
                    "Time for which an app runs in both the source and the target cluster before its old pods are removed."
                            + " Allow enough time for load balancers and DNS to send requests to the new pods.");
    static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "Timeout")
            .byDefault("30m")
            .help("Maximum time for an app to become ready in the new cluster. If the"
                    + " timeout expires, the app stays in its current cluster.");
    static final Parameter<Boolean> BACK = Parameter.flag("back", "Fail back")
            .help("Whether to move the apps back to their original clusters, which are listed in 'from'.");
    static final Parameter<Boolean> NOTE = Parameter.flag("note", "Only record replica counts")
            .help(
                    "Whether to save the apps' replica counts without moving any app. The counts are read from the source clusters and stored in the target clusters. A later failover uses the saved counts if the source clusters are unreachable.");
    public static final Parameter<Boolean> DRY_RUN =
            Parameter.flag("dryRun", "Dry run").help("Only reports which cluster each app would be moved to.");

    public static final StepSpec SPEC = StepSpec.of("clusterFailover", "move apps to other clusters")
            .help("Moves the apps of a cluster or data centre to other clusters. The step first reports any"
                    + " apps that cannot be moved, and why. It then starts the new pods, runs the optional block,"
                    + " and removes the old pods. Use the block to switch traffic to the new pods.")
            .parameters(FROM, TO, NAMESPACES, APPS, PARTLY, HOLD, TIMEOUT, BACK, NOTE, DRY_RUN)
            .first(BACK, DRY_RUN)
            .block(StepSpec.Block.OPTIONAL);

    public ClusterFailoverArgs {
        from = List.copyOf(from);
        to = List.copyOf(to);
        namespaces = List.copyOf(namespaces);
        apps = List.copyOf(apps);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static ClusterFailoverArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        ClusterFailoverArgs args = new ClusterFailoverArgs(
                reader.get(FROM), reader.get(TO), reader.get(NAMESPACES), reader.get(APPS), rolloutSettings(reader));
        reader.end();
        return args;
    }

    private static FailoverSettings rolloutSettings(ArgumentReader reader) {
        FailoverSettings settings = new FailoverSettings(
                reader.get(BACK),
                reader.get(PARTLY),
                reader.get(DRY_RUN),
                reader.get(NOTE),
                reader.get(HOLD),
                reader.get(TIMEOUT));
        if (settings.hold().compareTo(MIN_HOLD) < 0) {
            reader.bad(HOLD, "must be at least 10 seconds, because gateways take a few seconds to discover new pods");
        }
        if (settings.timeout().compareTo(settings.hold()) <= 0) {
            reader.problem(
                    "'timeout' must be longer than 'hold'. The timeout covers both the startup of the new pods and the time during which the app runs in both clusters");
        }
        if (settings.note() && (settings.back() || settings.dryRun())) {
            reader.problem("'note' cannot be combined with 'back' or with a dry run");
        }
        return settings;
    }

    private static boolean isApp(String text) {
        int slash = text.indexOf('/');
        return NamePatterns.NAME.matcher(text.substring(slash + 1)).matches()
                && (slash < 0
                        || NamePatterns.LABEL.matcher(text.substring(0, slash)).matches());
    }

    /**
     * Resolves the source and target clusters and the apps to move.
     *
     * @throws RefusedException if a cluster is both source and target, or does not allow the namespaces
     */
    public FailoverScope scope(Fleet fleet) {
        List<FleetMember> sources = fleet.select(from);
        List<FleetMember> targets = fleet.select(to);
        List<String> both = sources.stream()
                .filter(targets::contains)
                .map(FleetMember::name)
                .toList();
        if (!both.isEmpty()) {
            throw new RefusedException("'from' and 'to' both include " + String.join(", ", both)
                    + ". A cluster cannot be both a source and a target");
        }
        for (String namespace : namespaces) {
            ClusterChoice.allowing(sources, namespace);
            ClusterChoice.allowing(targets, namespace);
        }
        return new FailoverScope(sources, targets, namespaces, apps);
    }

    @Override
    public boolean usesBlock() {
        return !settings.dryRun() && !settings.note();
    }

    /** Returns the namespace, or an empty string if the step uses several namespaces; see {@link #namespaces}. */
    @Override
    public String namespace() {
        return namespaces.size() == 1 ? namespaces.get(0) : "";
    }

    @Override
    public Optional<String> app() {
        return Optional.empty();
    }

    @Override
    public List<String> clusters() {
        return Stream.concat(from.stream(), to.stream()).toList();
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        FailoverScope scope = scope(fleet);
        return CompletableFuture.completedFuture(
                Stream.concat(scope.from().stream(), scope.to().stream()).toList());
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new ClusterFailoverRun(
                host, this, scope(host.fleet()), SiteShutdownConfirmation.byApproval(host), rules);
    }
}
