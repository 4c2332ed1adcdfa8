package io.jenkins.plugins.greyrelease.release.preflight;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.WorkloadPolicy;
import io.jenkins.plugins.greyrelease.release.objects.JournalDiff;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.template.TemplateDiff;
import io.jenkins.plugins.greyrelease.release.template.UnappliedFields;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the remarks shown to users before a release changes anything, one line each. */
public final class ReleaseRemarks {
    private ReleaseRemarks() {}

    /**
     * Returns the old and new images, followed by anything that the user may not expect. Examples are images from
     * another registry, reduced capacity, and manifest fields that are not applied.
     */
    public static List<String> of(ReleaseSpec spec, Plan plan, Collection<RolloutContext> contexts) {
        return Stream.of(
                        ImageChanges.of(spec.app(), contexts),
                        ImageChanges.warnings(contexts),
                        downtime(spec, contexts),
                        rollbackOrigins(spec, contexts),
                        sources(spec, contexts),
                        inPlace(spec, contexts),
                        missing(spec, contexts),
                        traffic(spec, contexts),
                        OverloadCheck.warnings(spec.traffic(), plan),
                        podless(contexts),
                        autoscalerLimits(contexts),
                        ImageChanges.lines(contexts, (before, after) -> GracefulShutdownCheck.of(spec, after)),
                        notApplied(contexts),
                        ConfigCheck.warnings(spec, contexts),
                        patched(spec, contexts).stream()
                                .map(line -> "pod template: " + line)
                                .toList(),
                        objectChanges(contexts))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the pod template lines that a patch or a manifest changes. A line that does not apply to all clusters
     * starts with the names of its clusters.
     */
    public static List<String> patched(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        List<RolloutContext> changing = contexts.stream()
                .filter(context -> showsDiff(spec.change().in(context.name()))
                        || context.journal().isPresent() && !spec.isRollback())
                .filter(context -> !context.alreadyReleased()
                        && context.oldTemplate().isPresent()
                        && context.newTemplate().isPresent())
                .toList();
        return merged(
                changing,
                context -> TemplateDiff.of(
                        context.oldTemplate().orElseThrow(),
                        context.newTemplate().orElseThrow()));
    }

    /** Like {@link #patched}, for the other objects and workloads of a set of manifests. */
    public static List<String> objectChanges(Collection<RolloutContext> contexts) {
        return merged(
                contexts.stream()
                        .filter(context -> context.journal().isPresent())
                        .toList(),
                context -> JournalDiff.of(context.journal().orElseThrow()));
    }

    /** Returns one line for each Deployment that cannot run two versions. */
    public static List<String> downtime(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        return merged(List.copyOf(contexts), context -> Downtime.of(spec.app(), context));
    }

    private static List<String> merged(List<RolloutContext> changing, Function<RolloutContext, List<String>> lines) {
        Map<String, Set<String>> clustersByLine = new LinkedHashMap<>();
        changing.forEach(context -> lines.apply(context).forEach(line -> clustersByLine
                .computeIfAbsent(line, any -> new LinkedHashSet<>())
                .add(context.name())));
        return clustersByLine.entrySet().stream()
                .map(each -> each.getValue().size() == changing.size()
                        ? each.getKey()
                        : "[" + String.join(", ", each.getValue()) + "] " + each.getKey())
                .toList();
    }

    private static boolean showsDiff(ReleaseSpec.Change change) {
        return change.patch().isPresent() || change.code().orElse(null) instanceof ReleaseSpec.Change.Manifest;
    }

    /**
     * For a rollback, groups the clusters by the version that they currently run, and returns one line per group. An
     * example is {@code gd9-a, gd9-b: rolling back from shop/cart:3}. Returns no lines if all clusters run the same
     * version.
     */
    private static List<String> rollbackOrigins(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        Map<String, List<String>> clusters = groupClusters(
                contexts,
                context -> context.alreadyReleased()
                        ? "already running the target version"
                        : "rolling back from "
                                + context.oldTemplate()
                                        .map(PodImages::of)
                                        .map(images -> String.join(", ", images))
                                        .orElse("an unknown version"));
        return spec.change() instanceof ReleaseSpec.Change.Earlier && clusters.size() > 1
                ? clusters.entrySet().stream()
                        .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
                        .toList()
                : List.of();
    }

    /**
     * Lists the clusters that pull the new images under a different reference than the requested one. Returns one line
     * per reference, such as {@code gd9-a, gd9-b: image harbor.gd9/…}.
     */
    static List<String> sources(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        Map<String, List<String>> clusters = groupClusters(contexts, context -> context.describeChange(spec.change()));
        clusters.remove(PlanBinding.change(spec.change()));
        return clusters.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
                .toList();
    }

    /** Explains how the pods of a StatefulSet or DaemonSet are replaced. */
    private static List<String> inPlace(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        WorkloadPolicy policy = spec.workload();
        List<String> lines = new ArrayList<>();
        Map<String, List<String>> clusters = groupClusters(
                contexts.stream()
                        .filter(context -> policy.kind().updatesInPlace()
                                && !context.alreadyReleased()
                                && context.refusal().isEmpty())
                        .toList(),
                context -> context.limits().surgeLimits().maxUnavailable());
        clusters.forEach((unavailable, names) -> lines.add((clusters.size() == 1 ? "" : String.join(", ", names) + ": ")
                + "the pods of " + policy.kind().app(spec.app()) + " are replaced in place, "
                + (policy.kind() == WorkloadKind.STATEFUL_SET ? "one at a time" : "with maxUnavailable " + unavailable)
                + ". Each old pod stops before its new pod starts"));
        if (!policy.firstNodes().isEmpty()) {
            lines.add("firstNodes: the first batch uses only nodes with the labels "
                    + String.join(", ", policy.firstNodes()));
        }
        policy.topologyKey()
                .ifPresent(key ->
                        lines.add("topologyKey: nodes are updated for one value of the label " + key + " at a time"));
        return lines;
    }

    /**
     * Lists the clusters in which the Deployment's own {@code maxUnavailable} lets the release remove old pods before
     * the new pods start.
     */
    static List<String> missing(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        if (spec.limits().maxUnavailable().isPresent() || spec.workload().kind().updatesInPlace()) {
            return List.of();
        }
        Map<String, List<String>> clusters = groupClusters(
                contexts,
                context -> context.limits().surgeLimits().recreates()
                        ? "0"
                        : context.limits().surgeLimits().maxUnavailable());
        clusters.remove("0");
        return clusters.entrySet().stream()
                .map(each -> String.join(", ", each.getValue())
                        + ": old pods are removed before new pods start, as the Deployment's own strategy specifies (maxUnavailable "
                        + each.getKey() + ", maxSurge 0)")
                .toList();
    }

    /** Describes the traffic shares, and lists the routes that the release modifies in each cluster. */
    private static List<String> traffic(ReleaseSpec spec, Collection<RolloutContext> contexts) {
        if (!spec.traffic().setsRoutes()) {
            return List.of();
        }
        List<String> lines =
                new ArrayList<>(List.of("traffic: " + spec.traffic().describe()));
        groupClusters(contexts, RolloutContext::routes).forEach((routes, clusters) -> {
            if (!routes.isEmpty()) {
                lines.add(String.join(", ", clusters) + ": the release modifies " + String.join(", ", routes));
            }
        });
        return lines;
    }

    /** Lists the clusters in which the app has 0 replicas, and explains how the check is handled for them. */
    private static List<String> podless(Collection<RolloutContext> contexts) {
        List<String> none = contexts.stream()
                .filter(context ->
                        !context.alreadyReleased() && context.limits().desired() == 0)
                .map(RolloutContext::name)
                .toList();
        if (none.isEmpty()) {
            return List.of();
        }
        return List.of(
                none.size() == contexts.size()
                        ? "the app has 0 replicas in every cluster, so there are no pods to release in batches. The check runs only once, before anything is changed"
                        : String.join(", ", none)
                                + ": the app has 0 replicas, so there are no pods to check. The app is updated here without a check, once the clusters with pods have been updated");
    }

    /**
     * Lists the clusters in which the autoscaler's maximum is too low for the last batch, when all old and new pods run
     * together.
     *
     * <p>For example, with 10 pods and a maximum of 15, only 5 of the 10 new pods can run alongside the 10 old pods.
     */
    static List<String> autoscalerLimits(Collection<RolloutContext> contexts) {
        return contexts.stream()
                .filter(context -> !context.alreadyReleased())
                .flatMap(
                        context -> autoscalerLimit(context.limits()).map(text -> context.name() + ": " + text).stream())
                .toList();
    }

    /** Returns the text of {@link #autoscalerLimits} for one Deployment, if its maximum is too low. */
    public static Optional<String> autoscalerLimit(PreflightResult.Limits limits) {
        int pods = limits.desired();
        int max = limits.maxReplicas();
        if (!limits.surge() || 2 * pods <= max) {
            return Optional.empty();
        }
        return Optional.of("the autoscaler allows at most " + CountText.of(max, "pod")
                + ", but the last batch needs " + 2 * pods + " (" + pods + " old and " + pods
                + " new). After starting " + CountText.of(Math.max(0, max - pods), "new pod")
                + ", the release will wait until the autoscaler scales down. Raise the maximum to "
                + 2 * pods
                + ", or set 'capacity' to 'replace', which suspends autoscaling during the release");
    }

    /** Lists the manifest fields and objects that are not applied. Clusters with the same differences share a line. */
    public static List<String> notApplied(Collection<RolloutContext> contexts) {
        Map<UnappliedFields, List<String>> found =
                groupClusters(contexts, context -> context.notApplied().withObjects(List.of()));
        found.keySet().removeIf(what -> what.differences().isEmpty());
        List<String> lines = new ArrayList<>();
        found.forEach((what, clusters) -> {
            String clusterNames = String.join(", ", clusters);
            lines.add(clusterNames
                    + ": these manifest fields are not applied, because a release changes only the pod template: "
                    + String.join("; ", what.differences()));
            what.commands().forEach(command -> lines.add("  to apply them after the release, run: " + command));
        });
        groupClusters(contexts, context -> context.notApplied().objects()).forEach((objects, clusters) -> {
            if (!objects.isEmpty()) {
                lines.add(String.join(", ", clusters) + ": these other objects in the manifest are not applied:");
                objects.forEach(object -> lines.add("  " + object));
            }
        });
        return lines;
    }

    /** Groups the cluster names by the given property. */
    private static <T> Map<T, List<String>> groupClusters(
            Collection<RolloutContext> contexts, Function<RolloutContext, T> what) {
        return contexts.stream()
                .collect(Collectors.groupingBy(
                        what, LinkedHashMap::new, Collectors.mapping(RolloutContext::name, Collectors.toList())));
    }
}
