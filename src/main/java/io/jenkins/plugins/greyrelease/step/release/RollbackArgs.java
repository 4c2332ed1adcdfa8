package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The arguments of {@code rollback}.
 *
 * @param app name of the Deployment
 * @param namespace where it lives in every cluster
 * @param clusters names or {@code label:value}, in order; empty: all that run the app, the last one first
 * @param to revision number or image; empty: the version before this one
 * @param release id of the release to undo; an empty string if the argument was given without a value, which means
 *     that there is no release to undo
 * @param batches sizes and order of the batches; one batch of all pods if no sizes are given
 * @param supersede whether another release that is under way is rolled back first
 * @param without clusters to leave out
 */
public record RollbackArgs(
        String app,
        String namespace,
        List<String> clusters,
        Optional<String> to,
        Optional<String> release,
        Batches batches,
        boolean supersede,
        List<String> without) {
    private static final Pattern REVISION_OR_IMAGE = Pattern.compile("[1-9]\\d{0,8}|" + NamePatterns.IMAGE.pattern());

    private static final Pattern RELEASE_ID = Pattern.compile("[a-z0-9]{1,63}");

    public RollbackArgs {
        clusters = List.copyOf(clusters);
        without = List.copyOf(without);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static RollbackArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(RollbackSpec.ROLLBACK, given);
        RollbackArgs args = new RollbackArgs(
                reader.text("app", "", NamePatterns.NAME, NamePatterns.NAME_ALLOWED),
                reader.text("namespace", "default", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED),
                reader.texts("clusters"),
                Optional.of(reader.text(
                                "to",
                                "",
                                REVISION_OR_IMAGE,
                                "must be a revision's number from 1, or an image that ran before"))
                        .filter(to -> !to.isEmpty()),
                Optional.of(reader.text("release", "", RELEASE_ID, "must be the id of a release, such as 'k3x9a'"))
                        .filter(id -> given.containsKey("release")),
                new Batches(
                        reader.batches("batches", List.of(new BatchSize.Percent(100))),
                        reader.choice("spread", Spread.SEQUENCE, List.of(Spread.values())),
                        reader.integer("maxParallel", 1, 1, 100),
                        false),
                reader.flag("supersede"),
                reader.texts("without"));
        if (args.batches.spread() != Spread.SEQUENCE && args.batches.maxParallel() > 1) {
            reader.misplaced("maxParallel", CanaryBatchArgs.ONLY_IN_SEQUENCE);
        }
        if (reader.has("to") && reader.has("release")) {
            reader.misplaced("release", "cannot be combined with 'to'; give one of them");
        }
        reader.end();
        return args;
    }

    /**
     * The release that these arguments ask for. If no clusters are named, the last one rolls back first, as after a
     * failed check.
     *
     * @param names of the clusters that {@link #clusters} selected, in order, at least one
     */
    public ReleaseSpec spec(List<String> names) {
        List<String> order = new ArrayList<>(names);
        if (clusters.isEmpty()) {
            Collections.reverse(order);
        }
        return new ReleaseSpec(
                app,
                namespace,
                new ReleaseSpec.Change.Earlier(to),
                order,
                batches,
                PodLimits.DEFAULT,
                Timing.DEFAULT,
                FailurePolicy.DEFAULT.with(OnFailure.PAUSE, OnFailure.PAUSE, 0),
                TrafficPolicy.DEFAULT,
                false,
                ClusterChoice.without(without, names));
    }
}
