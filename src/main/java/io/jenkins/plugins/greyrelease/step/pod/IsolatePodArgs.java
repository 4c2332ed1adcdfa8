package io.jenkins.plugins.greyrelease.step.pod;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The arguments of {@code isolatePod}.
 *
 * @param clusters names or {@code label:value}, in order; empty: all that run the app
 * @param deployment name of the app
 * @param pod its name; empty: the worst one
 * @param podSelector labels that the pod must have
 * @param keep how long it runs on
 * @param force whether it is taken even if it is needed
 */
public record IsolatePodArgs(
        List<String> clusters,
        String namespace,
        String deployment,
        Optional<String> pod,
        LabelSelector podSelector,
        Duration keep,
        boolean force)
        implements StepTask {
    /** Instead of a pod's name. */
    static final String WORST = "worst";

    private static final Duration LEAST = Duration.ofMinutes(1);
    private static final Duration MOST = Duration.ofDays(30);

    public IsolatePodArgs {
        clusters = List.copyOf(clusters);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static IsolatePodArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(IsolatePodSpec.ISOLATE_POD, given);
        Duration keep = reader.duration("keep").orElse(Duration.ofHours(4));
        if (keep.compareTo(LEAST) < 0 || keep.compareTo(MOST) > 0) {
            reader.bad("keep", "must be from 1m to 30d");
        }
        IsolatePodArgs args = new IsolatePodArgs(
                reader.texts("clusters"),
                reader.text("namespace", "default", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED),
                reader.text("app", "", NamePatterns.NAME, NamePatterns.NAME_ALLOWED),
                Optional.of(reader.text("pod", WORST, NamePatterns.NAME, NamePatterns.NAME_ALLOWED))
                        .filter(pod -> !pod.equals(WORST)),
                reader.selector("podSelector"),
                keep,
                reader.flag("force"));
        reader.end();
        return args;
    }

    @Override
    public Optional<String> app() {
        return Optional.of(deployment);
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return ClusterChoice.running(fleet, clusters, namespace, deployment)
                .thenApply(members -> ClusterChoice.allowing(members, namespace));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new IsolatePodRun(host, this, members);
    }
}
