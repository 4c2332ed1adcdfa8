package io.jenkins.plugins.greyrelease.step.node;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.SpreadPatch;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.CheckParameters;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.ProposedRelease;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The arguments of {@code rackSpread}.
 *
 * @param namespace whose apps are looked at; empty: all
 * @param clusters names or {@code label:value}, in order; empty: all
 * @param label of nodes, which says their rack
 * @param share of its pods, in percent, that an app may have on one rack
 * @param canaryBatch the arguments of that step that bring the constraint; empty: nothing is released
 */
public record RackSpreadArgs(
        String namespace, List<String> clusters, String label, int share, Optional<Map<String, Object>> canaryBatch)
        implements StepTask {
    static final String ZONE = "topology.kubernetes.io/zone";

    private static final String NAMESPACE = "namespace";

    public RackSpreadArgs {
        clusters = List.copyOf(clusters);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static RackSpreadArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(RackSpreadSpec.RACK_SPREAD, given);
        String label = reader.text("label").orElse(ZONE);
        LabelText.malformed(label).ifPresent(why -> reader.bad("label", why));
        String namespace = reader.text(NAMESPACE, "", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
        List<String> clusters = reader.texts("clusters");
        int share = reader.integer("share", 50, 1, 99);
        Optional<String> app = reader.text(RackSpreadSpec.APPLY);
        if (app.filter(each -> !isIn(each, namespace)).isPresent()) {
            reader.bad(
                    RackSpreadSpec.APPLY,
                    "must be a Deployment, such as 'cart' or 'shop/cart'"
                            + (namespace.isEmpty() ? "" : ", of namespace " + namespace));
        }
        reader.flag(CheckParameters.FAIL_ON_UNSTABLE.name());
        reader.end();
        Optional<Map<String, Object>> release =
                app.map(each -> ProposedRelease.of(reader, each, SpreadPatch.over(label)));
        release.ifPresent(CanaryBatchArgs::from);
        return new RackSpreadArgs(
                release.map(each -> String.valueOf(each.get(NAMESPACE))).orElse(namespace),
                clusters,
                label,
                share,
                release);
    }

    private static boolean isIn(String app, String namespace) {
        return NamePatterns.APP.matcher(app).matches()
                && (namespace.isEmpty() || !app.contains("/") || app.startsWith(namespace + "/"));
    }

    @Override
    public Optional<String> app() {
        return canaryBatch.map(each -> String.valueOf(each.get("app")));
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        return CompletableFuture.completedFuture(
                namespace.isEmpty() ? fleet.select(clusters) : ClusterChoice.open(fleet, clusters, namespace));
    }

    @Override
    public boolean usesBlock() {
        return canaryBatch.isPresent();
    }

    /** Only looks; a release begins by {@link #canaryBatch}. */
    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        return new RackSpreadRun(host, this, members);
    }
}
