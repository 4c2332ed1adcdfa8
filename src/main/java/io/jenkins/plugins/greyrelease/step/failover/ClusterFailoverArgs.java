package io.jenkins.plugins.greyrelease.step.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverScope;
import io.jenkins.plugins.greyrelease.failover.FailoverTerms;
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
 * @param namespaces the namespaces whose apps move; at least one
 * @param apps names or {@code namespace/name}; empty for all apps
 * @param terms the failover options
 */
public record ClusterFailoverArgs(
        List<String> from, List<String> to, List<String> namespaces, List<String> apps, FailoverTerms terms)
        implements StepTask {
    private static final Duration MIN_HOLD = Duration.ofSeconds(10);

    static final Parameter<List<String>> FROM = Parameter.texts("from", "Clusters to leave")
            .required()
            .help("The clusters that the apps leave: names, or labels such as 'idc:gd9'.");
    static final Parameter<List<String>> TO = Parameter.texts("to", "Clusters to go to")
            .required()
            .help("The clusters that they may go to; each app goes to one of them.");
    static final Parameter<List<String>> NAMESPACES = Parameter.texts("namespaces", "Namespaces")
            .required()
            .help("The namespaces whose apps move.")
            .checkLast(
                    names -> names.stream().allMatch(NamePatterns.LABEL.asMatchPredicate()),
                    NamePatterns.LABEL_ALLOWED);
    static final Parameter<List<String>> APPS = Parameter.texts("apps", "Only these applications")
            .ifAbsent("all that have pods")
            .help("Only these Deployments: names, or 'shop/cart' where two namespaces have one of that name.")
            .checkLast(
                    apps -> apps.stream().allMatch(ClusterFailoverArgs::isApp),
                    "must be names of Deployments, such as 'cart' or 'shop/cart'");
    static final Parameter<Boolean> PARTLY = Parameter.flag("partly", "Move the others if some cannot go")
            .help("Whether the others go if some apps cannot. Without it, nothing moves then.");
    static final Parameter<Duration> HOLD = Parameter.duration("hold", "Run in both clusters for")
            .byDefault(MIN_HOLD)
            .help("How long an app runs in both clusters before its pods go in the old one: as long as load"
                    + " balancers and DNS need to send its requests to the new pods.");
    static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "Timeout")
            .byDefault("30m")
            .help("How long an app may take to come up; after that it stays where it is.");
    static final Parameter<Boolean> BACK = Parameter.flag("back", "Return")
            .help("Whether the apps return to the clusters in 'from' that they have left.");
    static final Parameter<Boolean> NOTE = Parameter.flag("note", "Only note the numbers of pods")
            .help("Moves nothing, but notes in the clusters of 'to' how many pods the apps have: for the day when"
                    + " those of 'from' do not answer.");
    public static final Parameter<Boolean> DRY_RUN =
            Parameter.flag("dryRun", "Dry run").help("Only plans: says where each app would go.");

    public static final StepSpec SPEC = StepSpec.of("clusterFailover", "move apps to other clusters")
            .help("Moves the apps of a cluster or data centre to others: pods come up there before they go here. It"
                    + " says first which apps cannot go, and why. A block sends the requests to the new pods, before"
                    + " the old ones go.")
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
                reader.get(FROM), reader.get(TO), reader.get(NAMESPACES), reader.get(APPS), terms(reader));
        reader.end();
        return args;
    }

    private static FailoverTerms terms(ArgumentReader reader) {
        FailoverTerms terms = new FailoverTerms(
                reader.get(BACK),
                reader.get(PARTLY),
                reader.get(DRY_RUN),
                reader.get(NOTE),
                reader.get(HOLD),
                reader.get(TIMEOUT));
        if (terms.hold().compareTo(MIN_HOLD) < 0) {
            reader.bad(HOLD, "must be 10 seconds or more: gateways learn of new pods some seconds later");
        }
        if (terms.timeout().compareTo(terms.hold()) <= 0) {
            reader.problem("timeout must be longer than hold: the pods come up and then run in both clusters");
        }
        if (terms.note() && (terms.back() || terms.dryRun())) {
            reader.problem("note does not go together with back, nor with a plan only");
        }
        return terms;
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
            throw new RefusedException("'from' and 'to' both mean " + String.join(", ", both)
                    + "; apps cannot leave a cluster and go there");
        }
        for (String namespace : namespaces) {
            ClusterChoice.allowing(sources, namespace);
            ClusterChoice.allowing(targets, namespace);
        }
        return new FailoverScope(sources, targets, namespaces, apps);
    }

    @Override
    public boolean usesBlock() {
        return !terms.dryRun() && !terms.note();
    }

    /** Empty if there are several; see {@link #namespaces}. */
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
        return new ClusterFailoverRun(host, this, scope(host.fleet()), SiteOffQuestion.byApproval(host));
    }
}
