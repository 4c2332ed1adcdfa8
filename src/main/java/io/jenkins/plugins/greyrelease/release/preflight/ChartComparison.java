package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The predicted effect of a Helm command on one cluster. Helm's own dry run does not send objects to the API server.
 *
 * @param planned the objects that could be compared with the cluster
 */
record ChartComparison(
        ChartChanges changes,
        List<ObjectPlanner.Planned> planned,
        ObjectRules rules,
        Strategies strategies,
        List<String> problems) {
    private static final String GENERATED_SECRET =
            ". If the chart generates the content in each upgrade, give it fixed values instead";

    static CompletableFuture<ChartComparison> of(
            Cluster cluster, ReleaseSpec spec, Strategies strategies, ChartChanges changes) {
        ObjectPlanner planner = new ObjectPlanner(cluster, spec.namespace());
        List<HasMetadata> files =
                changes.after().stream().filter(changes::isCompared).toList();
        return Futures.all(files.stream()
                        .map(file -> {
                            ObjectNode content = ObjectContent.of(file);
                            return KubeCalls.find(
                                            cluster,
                                            ObjectKinds.kindOf(content),
                                            spec.namespace(),
                                            file.getMetadata().getName())
                                    .thenCompose(live -> planner.upgrade(changes.previous(file, live), content, live));
                        })
                        .toList())
                .thenCombine(KubeCalls.workloads(cluster, spec.namespace()), (planned, workloads) -> {
                    List<String> problems = new ArrayList<>(changes.problems());
                    Map<String, PodTemplateSpec> updated = new TreeMap<>();
                    for (int i = 0; i < files.size(); i++) {
                        ObjectPlanner.Planned each = planned.get(i);
                        problems.addAll(each.problems());
                        if (isHeld(each)) {
                            HasMetadata live = each.live().orElseThrow();
                            changes.replicasProblem(files.get(i), live).ifPresent(problems::add);
                            updated.put(Workloads.named(live), WorkloadFields.template(each.predicted()));
                        }
                    }
                    return new ChartComparison(
                            changes,
                            planned,
                            ObjectRules.of(spec, changes.after(), updated, workloads),
                            strategies,
                            problems);
                });
    }

    private static boolean isHeld(ObjectPlanner.Planned object) {
        return object.live().flatMap(WorkloadKind::of).isPresent();
    }

    /** The changed objects that are not running workloads. */
    private List<ObjectPlanner.Planned> others() {
        return planned.stream()
                .filter(each -> !isHeld(each) && each.change().differs())
                .toList();
    }

    List<HasMetadata> applied() {
        return Stream.concat(
                        Stream.concat(
                                others().stream().map(ObjectPlanner.Planned::predicted),
                                RecreateRules.withRecreateStrategy(
                                        planned.stream().filter(ChartComparison::isHeld))),
                        changes.after().stream().filter(GenericKubernetesResource.class::isInstance))
                .toList();
    }

    Optional<ObjectPlanner.Planned> app(ReleaseSpec spec) {
        return planned.stream()
                .filter(each -> each.change().named().equals(spec.kind().named(spec.app())))
                .findFirst();
    }

    List<HeldPreflight.Other> followers(ReleaseSpec spec) {
        return planned.stream()
                .filter(each -> isHeld(each)
                        && !each.change().named().equals(spec.kind().named(spec.app())))
                .filter(each -> conflict(each).isEmpty())
                .map(each -> new HeldPreflight.Other(
                        each.live().orElseThrow(), WorkloadFields.template(each.predicted()), replacesPods(each)))
                .toList();
    }

    /** Returns why Helm would lift the hold of a workload. Helm 3 then replaces all pods, and Helm 4 fails. */
    Optional<String> conflict(ObjectPlanner.Planned workload) {
        return workload.live().flatMap(live -> strategies
                .of(live)
                .hold()
                .conflict(changes.previous(live), changes.declared(live))
                .map(field -> Workloads.named(live) + " sets " + field
                        + " in the deployed or the new chart, so Helm would lift the hold and replace its pods without batches. Remove the field from the chart, or set its value to null. "
                        + ChartChanges.PLAIN_UPGRADE));
    }

    private static boolean replacesPods(ObjectPlanner.Planned deployment) {
        return !TemplateHash.same(
                WorkloadFields.template(deployment.live().orElseThrow()),
                WorkloadFields.template(deployment.predicted()));
    }

    /** Returns the changes that would harm the old pods, which keep running after Helm has finished. */
    List<String> harms(boolean acceptsSharedConfig) {
        return Stream.of(
                        planned.stream()
                                .filter(each -> isHeld(each) && replacesPods(each))
                                .flatMap(each -> conflict(each).stream()),
                        others().stream()
                                .flatMap(each -> rules
                                        .harm(each, acceptsSharedConfig)
                                        .map(reason -> each.change().named() + " " + reason
                                                + (each.change().kind().equals(Kind.SECRET) ? GENERATED_SECRET : ""))
                                        .stream()),
                        rules.routesWithoutPods(others()).stream())
                .flatMap(each -> each)
                .toList();
    }

    List<String> sharedConfig() {
        return others().stream()
                .flatMap(each -> rules.sharedConfigWarning(each.change()).stream())
                .toList();
    }

    List<String> diff() {
        return changes.diff(planned.stream()
                .map(each -> isHeld(each) ? each.change().withoutTemplate() : each.change())
                .toList());
    }

    boolean isUnchanged() {
        return planned.stream().noneMatch(each -> each.change().differs()) && diff().isEmpty();
    }

    Map<String, String> overwritten() {
        return planned.stream()
                .map(ObjectPlanner.Planned::change)
                .filter(ObjectChange::differs)
                .collect(
                        Collectors.toMap(ObjectChange::named, ObjectChange::overwrittenHash, (first, second) -> first));
    }
}
