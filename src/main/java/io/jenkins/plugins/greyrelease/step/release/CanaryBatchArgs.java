package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.plan.BatchSize;
import io.jenkins.plugins.greyrelease.plan.Spread;
import io.jenkins.plugins.greyrelease.release.Batches;
import io.jenkins.plugins.greyrelease.release.FailurePolicy;
import io.jenkins.plugins.greyrelease.release.PodLimits;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.Timing;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of {@code canaryBatch}, checked as far as that is possible without a cluster.
 *
 * @param app name of the Deployment
 * @param image the new image; either this or {@code manifest}, or neither with {@code config} or {@code patch}
 * @param manifest path of a file with the Deployment's YAML
 * @param config the new configuration
 * @param patch what else changes in the pod template
 * @param namespace where it lives in every cluster
 * @param container whose image changes; empty: the only one, or the one with the same repository
 * @param clusters names or {@code label:value}; empty: all that run the app
 * @param batches sizes and order of the batches
 * @param limits how many pods may be extra or missing
 * @param timing how long the release waits
 * @param failures what a failure or an abort leads to
 * @param failOnUnstable whether a check that makes the build's result worse fails
 * @param traffic which requests go to the new version
 * @param gitopsHandled whether the pipeline writes the new version back itself
 * @param supersede whether another release that is under way is rolled back first
 * @param without clusters to leave out
 */
public record CanaryBatchArgs(
        String app,
        Optional<String> image,
        Optional<String> manifest,
        Optional<ConfigArgument> config,
        Optional<PatchArgument> patch,
        String namespace,
        Optional<String> container,
        List<String> clusters,
        Batches batches,
        PodLimits limits,
        Timing timing,
        FailurePolicy failures,
        boolean failOnUnstable,
        TrafficPolicy traffic,
        boolean gitopsHandled,
        boolean supersede,
        List<String> without) {

    /** The problem with {@code maxParallel} for other values of {@code spread}. */
    static final String ONLY_IN_SEQUENCE = "is only for spread: 'sequence'; a wave goes to all its clusters at once";

    private enum Gitops {
        REFUSE,
        HANDLED
    }

    public CanaryBatchArgs {
        clusters = List.copyOf(clusters);
        without = List.copyOf(without);
    }

    /**
     * Reads what a Jenkinsfile gave.
     *
     * @param given by parameter name; texts, whole numbers, booleans and lists of them
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static CanaryBatchArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(CanaryBatchSpec.CANARY_BATCH, given);
        return read(reader, batches(reader), timing(reader, "soak"), TrafficArgument.read(reader));
    }

    /**
     * Reads the arguments of {@code blueGreen}: a release in one batch, which gets its requests when its check has
     * passed.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException with everything that is wrong
     */
    public static CanaryBatchArgs blueGreen(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(BlueGreenSpec.BLUE_GREEN, given);
        TrafficPolicy traffic = TrafficArgument.read(reader);
        if (traffic.isApart()) {
            reader.bad(TrafficArgument.NAME, "must have match and routes alone: all requests are switched at once");
        }
        int parallel = reader.integer("maxParallel", 1, 1, 100);
        return read(
                reader,
                new Batches(List.of(new BatchSize.Rest()), Spread.SEQUENCE, parallel, false),
                timing(reader, BlueGreenSpec.HOLD),
                traffic.switching());
    }

    private static CanaryBatchArgs read(ArgumentReader reader, Batches batches, Timing timing, TrafficPolicy traffic) {
        Optional<String> container = Optional.of(
                        reader.text("container", "", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED))
                .filter(name -> !name.isEmpty());
        CanaryBatchArgs args = new CanaryBatchArgs(
                reader.text("app", "", NamePatterns.NAME, NamePatterns.NAME_ALLOWED),
                Optional.of(reader.text("image", "", NamePatterns.IMAGE, NamePatterns.IMAGE_ALLOWED))
                        .filter(image -> !image.isEmpty()),
                reader.text("manifest"),
                ConfigArgument.read(reader, container),
                PatchArgument.read(reader),
                reader.text("namespace", "default", NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED),
                container,
                reader.texts("clusters"),
                batches,
                limits(reader),
                timing,
                failures(reader),
                reader.flag("failOnUnstable"),
                traffic,
                reader.choice("gitops", Gitops.REFUSE, List.of(Gitops.values())) == Gitops.HANDLED,
                reader.flag("supersede"),
                reader.texts("without"));
        args.checkTogether(reader);
        reader.end();
        return args;
    }

    private static Batches batches(ArgumentReader reader) {
        return new Batches(
                reader.batches("batches", List.of()),
                reader.choice("spread", Spread.SEQUENCE, List.of(Spread.values())),
                reader.integer("maxParallel", 1, 1, 100),
                reader.flag("strict"));
    }

    private static PodLimits limits(ArgumentReader reader) {
        return new PodLimits(
                reader.choice("capacity", PodLimits.DEFAULT.capacity(), List.of(Capacity.values())),
                reader.amount("maxSurge"),
                reader.amount("maxUnavailable"));
    }

    private static Timing timing(ArgumentReader reader, String soak) {
        return new Timing(
                reader.duration("minReadySeconds"),
                reader.duration("progressDeadline").orElse(Timing.DEFAULT.progressDeadline()),
                reader.duration(soak).orElse(Timing.DEFAULT.soak()));
    }

    private static FailurePolicy failures(ArgumentReader reader) {
        FailurePolicy usual = FailurePolicy.DEFAULT;
        return new FailurePolicy(
                reader.choice("onFailure", usual.onFailure(), List.of(OnFailure.values())),
                reader.choice("onAbort", usual.onAbort(), List.of(OnFailure.ROLLBACK, OnFailure.PAUSE)),
                reader.integer("maxFailedClusters", usual.maxFailedClusters(), 0, 1000));
    }

    private void checkTogether(ArgumentReader reader) {
        TrafficArgument.checkTogether(reader, traffic, batches.sizes().size(), limits.capacity());
        checkVersion(reader);
        if (batches.spread() != Spread.SEQUENCE) {
            checkWaves(reader);
        }
        boolean goesOn = failures.onFailure() == OnFailure.CONTINUE;
        if (goesOn && failures.maxFailedClusters() == 0) {
            reader.problem("maxFailedClusters: is 0; onFailure: 'continue' needs the number of clusters that may fail,"
                    + " from 1");
        } else if (!goesOn && failures.maxFailedClusters() > 0) {
            reader.misplaced("maxFailedClusters", "is only for onFailure: 'continue'");
        }
        if (isZero(limits.maxUnavailable().orElse("0"))
                && limits.maxSurge().filter(CanaryBatchArgs::isZero).isPresent()) {
            reader.bad("maxSurge", "must be more than 0, or maxUnavailable must be: with neither no pod can change");
        }
        if (timing.progressDeadline().isZero()) {
            reader.bad("progressDeadline", "must be more than 0");
        }
    }

    /** What is new: an image, a manifest, a configuration or a patch. */
    private void checkVersion(ArgumentReader reader) {
        if (reader.has("image") && reader.has("manifest")) {
            reader.problem("image, manifest: both are given; give the one that says what is new");
        } else if (Stream.of("image", "manifest", ConfigArgument.NAME, PatchArgument.NAME)
                .noneMatch(reader::has)) {
            reader.problem("image: is missing; give 'image', or 'manifest' if more than the image changes, 'config' for"
                    + " new configuration, 'patch' for other fields of the pods");
        }
        if (reader.has(PatchArgument.NAME) && reader.has("manifest")) {
            reader.misplaced(PatchArgument.NAME, "does not go together with 'manifest'; write it into the manifest");
        }
        if (reader.has("container") && reader.has("manifest")) {
            reader.misplaced("container", "is only for 'image'; a manifest says itself what changes");
        } else if (reader.has("container")
                && !reader.has("image")
                && config.filter(each -> each.place().mountPath().isEmpty()).isPresent()) {
            reader.misplaced(
                    "container",
                    "is only for 'image', and for 'config' with a mountPath; the template says who reads the"
                            + " configuration");
        }
    }

    private void checkWaves(ArgumentReader reader) {
        if (failures.onFailure() == OnFailure.CONTINUE) {
            reader.misplaced(
                    "onFailure", "is only for spread: 'sequence'; a wave over several clusters has one verdict");
        }
        if (batches.maxParallel() > 1) {
            reader.misplaced("maxParallel", ONLY_IN_SEQUENCE);
        }
    }

    private static boolean isZero(String amount) {
        return amount.matches("0+%?");
    }

    /**
     * The release that these arguments ask for.
     *
     * @param names of the clusters that {@link #clusters} selected, in order, at least one
     * @param change from {@link #image}, {@link #config}, {@link #patch} or the content of {@link #manifest}
     */
    public ReleaseSpec spec(List<String> names, ReleaseSpec.Change change) {
        return new ReleaseSpec(
                app,
                namespace,
                change,
                names,
                batches,
                limits,
                timing,
                failures,
                traffic,
                gitopsHandled,
                ClusterChoice.without(without, names));
    }
}
