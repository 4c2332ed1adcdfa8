package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigCheck;
import io.jenkins.plugins.greyrelease.release.preflight.NewPodsCheck;
import io.jenkins.plugins.greyrelease.release.preflight.OwnerRules;
import io.jenkins.plugins.greyrelease.release.preflight.TrafficPreflight;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import io.jenkins.plugins.greyrelease.release.workload.PreflightRequest;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Checks whether a Deployment can get a new pod template through a canary. Uses only reads and dry runs. */
final class DeploymentPreflight {
    private final PreflightRequest request;
    private final Cluster cluster;
    private final ReleaseSpec spec;
    private final String release;

    DeploymentPreflight(PreflightRequest request) {
        this.request = request;
        this.cluster = request.cluster();
        this.spec = request.spec();
        this.release = request.release();
    }

    /** Checks the release of a template that is already known. */
    CompletableFuture<PreflightResult> evaluate(
            PreflightObjects objects, Optional<PodTemplateSpec> wanted, Problems problems) {
        return new TrafficPreflight(cluster, spec, release, request.traffic())
                .check(
                        objects.services(),
                        objects.stable().getSpec().getTemplate(),
                        pods -> Neighbours.among(objects.replicaSets(), pods, List.of(spec.app())))
                .thenCompose(findings -> evaluateRules(objects, wanted, findings, problems));
    }

    /**
     * Checks a first installation. Only the images and the objects that the pods need matter, because no pods run yet.
     *
     * @param wanted the Deployment as the API server would admit it
     */
    CompletableFuture<PreflightResult> evaluateInstall(PreflightObjects objects, Deployment wanted) {
        PodTemplateSpec template = wanted.getSpec().getTemplate();
        Limits own = DeploymentLimits.of(spec, wanted, new Autoscalers.None());
        Limits limits = new Limits(own.desired(), false, own.surgeLimits(), own.minReady(), own.maxReplicas());
        return new NewPodsCheck(cluster, spec, request.images())
                .ofInstall(objects, template)
                .thenApply(found -> found.problems().isEmpty()
                        ? new PreflightResult.Ready(
                                cluster.name(),
                                wanted,
                                template,
                                new Autoscalers.None(),
                                limits,
                                found.warnings(),
                                List.of(),
                                Optional.empty())
                        : request.refused(Optional.empty(), found.problems()));
    }

    private CompletableFuture<PreflightResult> evaluateRules(
            PreflightObjects objects,
            Optional<PodTemplateSpec> wanted,
            TrafficPreflight.Findings routes,
            Problems problems) {
        routes.problems().forEach(problems::add);
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(request.refused(Optional.of(objects.stable()), problems.found()));
        }
        if (TemplateHash.same(wanted.get(), objects.stable().getSpec().getTemplate())) {
            return CompletableFuture.completedFuture(new PreflightResult.Done(cluster.name(), objects.stable()));
        }
        PreflightRules.check(objects, spec, wanted.get(), spec.app() + "-" + release, problems);
        Autoscalers autoscalers = PreflightRules.autoscalers(objects);
        Limits limits =
                new RecreatePreflight(objects, spec).limits(DeploymentLimits.of(spec, objects.stable(), autoscalers));
        PreflightRules.limits(objects, spec, wanted.get(), limits, problems);
        return new NewPodsCheck(cluster, spec, request.images())
                .ofUpdate(objects, wanted.get())
                .thenCompose(response -> {
                    response.problems().forEach(problems::add);
                    return problems.isEmpty()
                            ? admitted(
                                    new PreflightResult.Ready(
                                            cluster.name(),
                                            objects.stable(),
                                            wanted.get(),
                                            autoscalers,
                                            limits,
                                            warnings(objects.stable(), response.warnings(), routes.warnings()),
                                            routes.routes(),
                                            Optional.empty()),
                                    objects)
                            : CompletableFuture.completedFuture(
                                    request.refused(Optional.of(objects.stable()), problems.found()));
                });
    }

    /**
     * Sends the template as a dry run, to see how webhooks and defaulting change it. The template is tried first on the
     * stable Deployment and then on a canary.
     */
    private CompletableFuture<PreflightResult> admitted(PreflightResult.Ready requested, PreflightObjects objects) {
        Deployment stable = objects.stable();
        return cluster.update(
                        Kind.DEPLOYMENT,
                        stable,
                        WorkloadFields.withTemplate(stable, requested.template()),
                        WriteOptions.DRY_RUN)
                .thenCompose(response -> {
                    PodTemplateSpec template = response.getSpec().getTemplate();
                    if (TemplateHash.same(template, stable.getSpec().getTemplate())) {
                        return CompletableFuture.completedFuture(new PreflightResult.Done(cluster.name(), stable));
                    }
                    Limits limits = requested.limits();
                    return new DryRunWrites(cluster)
                            .problems(stable, settings(template, limits), limits.desired(), objects.owned())
                            .thenCombine(
                                    new ConfigCheck(cluster, spec, release).problems(template),
                                    (writeProblems, configProblems) -> Stream.concat(
                                                    writeProblems.stream(), configProblems.stream())
                                            .toList())
                            .thenApply(problems -> problems.isEmpty()
                                    ? requested.with(template)
                                    : request.refused(Optional.of(stable), problems));
                });
    }

    private List<String> warnings(Deployment stable, List<String> unproven, List<String> warnings) {
        List<String> all = new ArrayList<>(unproven);
        all.addAll(warnings);
        if (!spec.gitopsHandled()) {
            OwnerRules.controlled(stable).ifPresent(all::add);
        }
        return all;
    }

    /** Returns the settings from which the dry run builds its canary. */
    private RolloutSettings settings(PodTemplateSpec template, Limits limits) {
        return new RolloutSettings(
                spec.app(),
                spec.namespace(),
                release,
                1,
                false,
                template,
                "",
                limits.surge(),
                limits.surgeLimits(),
                limits.minReady(),
                limits.maxReplicas(),
                "",
                LastApplied.names(spec.change()),
                spec.limits(),
                spec.timing(),
                spec.failures(),
                spec.traffic(),
                spec.workload(),
                spec.isRollback());
    }
}
