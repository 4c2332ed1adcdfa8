package io.jenkins.plugins.greyrelease.step.freeze;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.CLUSTERS;
import static io.jenkins.plugins.greyrelease.step.CommonParameters.NAMESPACE;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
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

/**
 * The arguments of {@code freezeOverride}.
 *
 * @param clusters cluster names or {@code label:value} selectors; if empty, all clusters that run the app
 */
public record FreezeOverrideArgs(
        List<String> clusters, String namespace, AppName name, String reason, Duration duration) implements StepTask {

    /** Limits the size of the ConfigMap that every release reads. */
    public static final int MAX_REASON_LENGTH = 300;

    static final Parameter<String> REASON = Parameter.text("reason", "Reason")
            .required()
            .help("Reason why the app must be released during the freeze. The reason is recorded in each cluster.")
            .check(text -> text.length() <= MAX_REASON_LENGTH, "must have at most " + MAX_REASON_LENGTH + " characters")
            .check(text -> !Printable.line(text).isBlank(), "must not be blank");
    static final Parameter<Duration> DURATION = Parameter.duration("duration", "Duration of the override")
            .byDefault("1h")
            .help(
                    "Time for which the app is exempt from freezes. A release that takes longer waits before its next batch.")
            .check(time -> time.toSeconds() >= 1 && time.compareTo(Duration.ofDays(1)) <= 0, "must be from 1s to 24h");

    public static final StepSpec SPEC = StepSpec.of("freezeOverride", "override a freeze in an emergency")
            .help(
                    "Exempts one app from the freezes and release windows of its clusters for a limited time. The user who"
                            + " starts the run needs the permission Grey Release/OverrideFreeze.")
            .parameters(AppName.PARAMETER, REASON, NAMESPACE, CLUSTERS, DURATION)
            .first(NAMESPACE, CLUSTERS, DURATION);

    public FreezeOverrideArgs {
        clusters = List.copyOf(clusters);
    }

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static FreezeOverrideArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        FreezeOverrideArgs args = new FreezeOverrideArgs(
                reader.get(CLUSTERS),
                reader.get(NAMESPACE),
                AppName.of(reader.get(AppName.PARAMETER)),
                Printable.line(reader.get(REASON)),
                reader.get(DURATION));
        reader.end();
        return args;
    }

    @Override
    public Optional<String> app() {
        return Optional.of(name.name());
    }

    @Override
    public boolean overridesFreezes() {
        return true;
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return ClusterChoice.running(fleet, clusters, namespace, name)
                .thenApply(members -> ClusterChoice.allowing(members, namespace));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new FreezeOverrideRun(host, this, members);
    }
}
