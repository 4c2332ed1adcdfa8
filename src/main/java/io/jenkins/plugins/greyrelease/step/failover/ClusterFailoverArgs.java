package io.jenkins.plugins.greyrelease.step.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverScope;
import io.jenkins.plugins.greyrelease.failover.FailoverTerms;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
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
 * @param from clusters that apps leave, names or {@code label:value}
 * @param to clusters that they may go to
 * @param namespaces whose apps move, at least one
 * @param apps names, or {@code namespace/name}; empty: all
 * @param terms how they move
 */
public record ClusterFailoverArgs(
        List<String> from, List<String> to, List<String> namespaces, List<String> apps, FailoverTerms terms)
        implements StepTask {
    private static final Duration HOLD = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    public ClusterFailoverArgs {
        from = List.copyOf(from);
        to = List.copyOf(to);
        namespaces = List.copyOf(namespaces);
        apps = List.copyOf(apps);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static ClusterFailoverArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(ClusterFailoverSpec.CLUSTER_FAILOVER, given);
        ClusterFailoverArgs args = new ClusterFailoverArgs(
                reader.texts("from"),
                reader.texts("to"),
                reader.texts("namespaces"),
                reader.texts("apps"),
                terms(reader));
        if (args.namespaces().stream()
                .anyMatch(each -> !NamePatterns.LABEL.matcher(each).matches())) {
            reader.bad("namespaces", NamePatterns.LABEL_ALLOWED);
        }
        if (args.apps().stream().anyMatch(each -> !isApp(each))) {
            reader.bad("apps", "must be names of Deployments, such as 'cart' or 'shop/cart'");
        }
        reader.end();
        return args;
    }

    private static FailoverTerms terms(ArgumentReader reader) {
        FailoverTerms terms = new FailoverTerms(
                reader.flag("back"),
                reader.flag("partly"),
                reader.flag(ClusterFailoverSpec.DRY_RUN),
                reader.flag("note"),
                reader.duration("hold").orElse(HOLD),
                reader.duration("timeout").orElse(TIMEOUT));
        if (terms.hold().compareTo(HOLD) < 0) {
            reader.bad("hold", "must be 10 seconds or more: gateways learn of new pods some seconds later");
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
     * What moves, and where it may go.
     *
     * @throws RefusedException if a cluster would be left and gone to, or is not open to the namespaces
     */
    public FailoverScope scope(Fleet fleet) {
        List<FleetMember> leaving = fleet.select(from);
        List<FleetMember> going = fleet.select(to);
        List<String> both =
                leaving.stream().filter(going::contains).map(FleetMember::name).toList();
        if (!both.isEmpty()) {
            throw new RefusedException("'from' and 'to' both mean " + String.join(", ", both)
                    + "; apps cannot leave a cluster and go there");
        }
        for (String namespace : namespaces) {
            ClusterChoice.allowing(leaving, namespace);
            ClusterChoice.allowing(going, namespace);
        }
        return new FailoverScope(leaving, going, namespaces, apps);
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
        return new ClusterFailoverRun(host, this, scope(host.fleet()), SiteOffQuestion.ofPeople(host));
    }
}
