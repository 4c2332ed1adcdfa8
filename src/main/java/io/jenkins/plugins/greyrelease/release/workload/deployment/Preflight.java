package io.jenkins.plugins.greyrelease.release.workload.deployment;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.RbacPermission;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigCheck;
import io.jenkins.plugins.greyrelease.release.preflight.TrafficPreflight;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.RolloutSettings;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.release.traffic.TrafficBackends;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult.Limits;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks whether a release can start in one cluster, including whether the cluster's registry has the image. Uses only
 * reads and dry runs. All problems are reported together, unless one problem prevents further checks. For example, if
 * permissions are missing, only that problem is reported, because nothing can be read without them.
 */
public final class Preflight {
    private final FleetMember member;
    private final Cluster cluster;
    private final ImageSources imageSources;
    private final ReleaseSpec spec;
    private final PreflightReader reader;
    private final String release;
    private final TrafficBackends traffic;
    private final Deployer deployer;
    private final Optional<String> imageSourceError;

    /**
     * @param requested the fleet-wide release specification
     * @param release the ID that a new release would have
     * @param imageSources the image sources
     * @param traffic the kinds of objects in which traffic can be split
     */
    public Preflight(
            FleetMember member,
            ReleaseSpec requested,
            String release,
            ImageSources imageSources,
            TrafficBackends traffic,
            Deployer deployer) {
        this.member = member;
        this.cluster = member.cluster();
        this.imageSources = imageSources;
        this.spec = imageSources.in(member.spec(), requested);
        this.reader = new PreflightReader(cluster, spec.namespace());
        this.release = release;
        this.traffic = traffic;
        this.deployer = deployer;
        this.imageSourceError = imageSources.unknown(member.spec(), requested);
    }

    /** Runs the checks. API errors are returned as results, not as a failed future. */
    public CompletableFuture<PreflightResult> check() {
        if (spec.change() instanceof ReleaseSpec.Change.Apply apply) {
            return check(new ManifestsPreflight(this, new MemberPreflight(this), apply)::evaluate);
        }
        if (spec.change() instanceof ReleaseSpec.Change.Delegated delegated) {
            return check(objects -> new HeldPreflight(this, objects).evaluate(delegated));
        }
        return check(objects -> evaluate(objects)
                .thenCompose(result -> spec.isRollback() && result instanceof PreflightResult.Ready ready
                        ? new UndoPreflight(this, new MemberPreflight(this), objects).extend(ready)
                        : CompletableFuture.completedFuture(result)));
    }

    ReleaseSpec spec() {
        return spec;
    }

    Deployer deployer() {
        return deployer;
    }

    CompletableFuture<List<String>> missingImages(PodTemplateSpec template) {
        return imageSources.lacks(template);
    }

    FleetMember member() {
        return member;
    }

    /** Returns the checks for another Deployment that is released together with the app. */
    Preflight of(ReleaseSpec follower) {
        return new Preflight(member, follower, release, imageSources, traffic, deployer);
    }

    /** @param evaluation runs the checks if the app exists, is not locked, and may be released by this account */
    private CompletableFuture<PreflightResult> check(
            Function<PreflightObjects, CompletableFuture<PreflightResult>> evaluation) {
        if (imageSourceError.isPresent()) {
            return CompletableFuture.completedFuture(new PreflightResult.NoResponse(
                    cluster.name(),
                    new KubeException(
                            cluster.name(),
                            "determine the cluster's image registry",
                            Reason.UNREACHABLE,
                            0,
                            imageSourceError.get())));
        }
        return reader.find(Kind.DEPLOYMENT, spec.app())
                .thenCompose(found -> found.isEmpty() ? absent(evaluation) : present(found.get(), evaluation))
                .exceptionally(failure -> {
                    Throwable cause = Causes.of(failure);
                    if (cause instanceof KubeException kube) {
                        return kube.passing()
                                ? new PreflightResult.NoResponse(cluster.name(), kube)
                                : refused(Optional.empty(), List.of(describe(kube)));
                    }
                    if (cause instanceof DeployException) {
                        return refused(Optional.empty(), List.of("cannot render the chart: " + cause.getMessage()));
                    }
                    throw new CompletionException(cause);
                });
    }

    /** An account that has only RoleBindings cannot distinguish a missing namespace from a forbidden one. */
    private String describe(KubeException failure) {
        return failure.words()
                + (spec.change().installs() && failure.status() == 403
                        ? ". If the namespace does not exist, " + NamespacePreflight.ADVICE
                        : "");
    }

    private CompletableFuture<PreflightResult> absent(
            Function<PreflightObjects, CompletableFuture<PreflightResult>> evaluation) {
        if (spec.change().installs()) {
            // The manifest stands in for the Deployment that the release will create.
            Deployment declared = spec.change() instanceof ReleaseSpec.Change.Apply apply
                    ? (Deployment) apply.manifests().deployment(spec.app()).orElseThrow()
                    : HelmPreflight.notRendered(spec);
            return present(
                    declared.edit()
                            .editMetadata()
                            .addToAnnotations(ReleaseLabels.INSTALLED_BY, ReleaseLabels.INCOMPLETE)
                            .removeFromLabels(ReleaseLabels.RELEASE)
                            .endMetadata()
                            .editSpec()
                            .withReplicas(0)
                            .endSpec()
                            .build(),
                    evaluation);
        }
        return reader.find(Kind.STATEFUL_SET, spec.app())
                .thenCombine(reader.find(Kind.DAEMON_SET, spec.app()), (statefulSet, daemonSet) -> {
                    if (statefulSet.isPresent() || daemonSet.isPresent()) {
                        return refused(
                                Optional.empty(),
                                List.of(spec.app() + " in namespace " + spec.namespace() + " is a "
                                        + (statefulSet.isPresent() ? "StatefulSet" : "DaemonSet")
                                        + ". Only Deployments can be released in batches, because a canary"
                                        + " Deployment cannot take over pods that have a fixed identity"));
                    }
                    return refused(
                            Optional.empty(),
                            List.of("Deployment " + spec.app() + " does not exist in namespace " + spec.namespace()
                                    + ". Check 'app' and 'namespace', or exclude this cluster"
                                    + (spec.change() instanceof ReleaseSpec.Change.Apply
                                                    || spec.change() instanceof ReleaseSpec.Change.Delegated delegated
                                                            && delegated.tool() instanceof HelmChart
                                            ? ". To install the app, set 'install'"
                                            : "")));
                });
    }

    private CompletableFuture<PreflightResult> present(
            Deployment stable, Function<PreflightObjects, CompletableFuture<PreflightResult>> evaluation) {
        var labels = stable.getMetadata().getLabels();
        if (labels != null && labels.containsKey(ReleaseLabels.RELEASE)) {
            return CompletableFuture.completedFuture(new PreflightResult.InProgress(cluster.name(), stable));
        }
        if (Workloads.isBeingInstalled(stable) && !spec.change().installs()) {
            return CompletableFuture.completedFuture(
                    refused(
                            Optional.of(stable),
                            List.of(
                                    "the first installation of " + spec.app()
                                            + " did not complete. Release its manifests again with 'install', or scale the Deployment up")));
        }
        List<RbacPermission> permissions = new ArrayList<>(Role.RELEASE.permissions());
        if (spec.traffic().setsRoutes()) {
            permissions.addAll(Role.TRAFFIC.permissions());
            traffic.of(spec.traffic().routes()).stream()
                    .filter(backend -> !backend.isFound())
                    .forEach(backend -> permissions.add(RbacPermission.ofRoutes(backend.kind())));
        }
        if (spec.change().config().isPresent()) {
            permissions.addAll(Role.CONFIG.permissions());
        }
        // Start reading without waiting for the permission check, which usually passes. If that check fails, any read
        // errors are ignored.
        CompletableFuture<PreflightObjects> read = reader.read(stable);
        return PermissionReview.missing(cluster, permissions, spec.namespace())
                .thenCompose(missing -> missing.isEmpty()
                        ? read.thenCompose(evaluation)
                        : CompletableFuture.completedFuture(refused(
                                Optional.of(stable),
                                missing.stream()
                                        .map(RbacPermission.Missing::describe)
                                        .toList())));
    }

    private CompletableFuture<PreflightResult> evaluate(PreflightObjects objects) {
        Problems problems = new Problems();
        return RequestedTemplate.of(
                        cluster, Kind.DEPLOYMENT, spec.change(), objects.stable(), objects.revisions(), problems)
                .thenCompose(wanted -> evaluate(objects, wanted, problems));
    }

    /** Checks the release of a template that is already known. */
    CompletableFuture<PreflightResult> evaluate(
            PreflightObjects objects, Optional<PodTemplateSpec> wanted, Problems problems) {
        return new TrafficPreflight(cluster, spec, release, traffic)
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
        return new NewPodsCheck(cluster, spec, imageSources)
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
                        : refused(Optional.empty(), found.problems()));
    }

    private CompletableFuture<PreflightResult> evaluateRules(
            PreflightObjects objects,
            Optional<PodTemplateSpec> wanted,
            TrafficPreflight.Findings routes,
            Problems problems) {
        routes.problems().forEach(problems::add);
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(refused(Optional.of(objects.stable()), problems.found()));
        }
        if (TemplateHash.same(wanted.get(), objects.stable().getSpec().getTemplate())) {
            return CompletableFuture.completedFuture(new PreflightResult.Done(cluster.name(), objects.stable()));
        }
        PreflightRules.check(objects, spec, wanted.get(), spec.app() + "-" + release, problems);
        Autoscalers autoscalers = PreflightRules.autoscalers(objects);
        Limits limits = DeploymentLimits.of(spec, objects.stable(), autoscalers);
        PreflightRules.limits(objects, spec, wanted.get(), limits, problems);
        return new NewPodsCheck(cluster, spec, imageSources)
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
                                    refused(Optional.of(objects.stable()), problems.found()));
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
                                    : refused(Optional.of(stable), problems));
                });
    }

    private List<String> warnings(Deployment stable, List<String> unproven, List<String> warnings) {
        List<String> all = new ArrayList<>(unproven);
        all.addAll(warnings);
        if (!spec.gitopsHandled()) {
            PreflightRules.controlled(stable).ifPresent(all::add);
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
                spec.traffic());
    }

    PreflightResult refused(Optional<Deployment> stable, List<String> problems) {
        return new PreflightResult.Refused(cluster.name(), problems, stable);
    }
}
