package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.RbacPermission;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.ImageSources;
import io.jenkins.plugins.greyrelease.release.template.RequestedTemplate;
import io.jenkins.plugins.greyrelease.release.workload.PreflightRequest;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.Strategies;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;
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
    private final String release;
    private final ProcessContext process;
    private final Optional<String> imageSourceError;

    /**
     * @param requested the fleet-wide release specification
     * @param release the ID that a new release would have
     * @param imageSources the image sources
     */
    public Preflight(
            FleetMember member,
            ReleaseSpec requested,
            String release,
            ImageSources imageSources,
            ProcessContext process) {
        this.member = member;
        this.cluster = member.cluster();
        this.imageSources = imageSources;
        this.spec = imageSources.in(member.spec(), requested);
        this.release = release;
        this.process = process;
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
        return process.deployer();
    }

    Strategies strategies() {
        return process.strategies();
    }

    CompletableFuture<List<String>> missingImages(PodTemplateSpec template) {
        return imageSources.lacks(template);
    }

    FleetMember member() {
        return member;
    }

    /** Returns the checks for another workload that is released together with the app. */
    Preflight of(ReleaseSpec follower) {
        return new Preflight(member, follower, release, imageSources, process);
    }

    /** @param evaluation runs the checks if the app exists, is not locked, and may be released by this account */
    private CompletableFuture<PreflightResult> check(
            Function<WorkloadObjects, CompletableFuture<PreflightResult>> evaluation) {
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
        return find(spec.workload().kind())
                .thenCompose(found -> found.isEmpty() ? absent(evaluation) : unique(found.get(), evaluation))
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

    private CompletableFuture<Optional<HasMetadata>> find(WorkloadKind kind) {
        return KubeCalls.find(cluster, kind.kind(), spec.namespace(), spec.app());
    }

    private CompletableFuture<PreflightResult> absent(
            Function<WorkloadObjects, CompletableFuture<PreflightResult>> evaluation) {
        WorkloadKind kind = spec.workload().kind();
        if (spec.change().installs() && !kind.updatesInPlace()) {
            return present(placeholder(), evaluation);
        }
        return findFirst(other -> other != kind)
                .thenApply(found -> refused(
                        Optional.empty(),
                        List.of(found.map(other -> spec.app() + " in namespace " + spec.namespace() + " is a "
                                        + other.title() + ". Set 'app' to " + other.app(spec.app()))
                                .orElseGet(() -> kind.title() + " " + spec.app() + " does not exist in namespace "
                                        + spec.namespace() + ". Check 'app' and 'namespace', or exclude this cluster"
                                        + installAdvice()))));
    }

    /** An app's Lease and records are named after the app, so only one kind can be released under each name. */
    private CompletableFuture<PreflightResult> unique(
            HasMetadata stable, Function<WorkloadObjects, CompletableFuture<PreflightResult>> evaluation) {
        boolean isLocked = !Workloads.label(stable, ReleaseLabels.RELEASE).isEmpty();
        return findFirst(kind -> !isLocked && kind.compareTo(spec.workload().kind()) < 0)
                .thenCompose(other -> other.map(kind -> CompletableFuture.completedFuture(refused(
                                Optional.of(stable),
                                List.of(Workloads.named(stable) + " cannot be the app, because "
                                        + kind.kind().named(spec.app())
                                        + " has the same name and would share its Lease and history. Release both from a chart or directory, with "
                                        + kind.app(spec.app()) + " as 'app'"))))
                        .orElseGet(() -> present(stable, evaluation)));
    }

    /** Returns the first of the selected kinds that has a workload with the app's name. */
    private CompletableFuture<Optional<WorkloadKind>> findFirst(Predicate<WorkloadKind> selected) {
        return Futures.all(Stream.of(WorkloadKind.values())
                        .filter(selected)
                        .map(this::find)
                        .toList())
                .thenApply(found ->
                        found.stream().flatMap(Optional::stream).findFirst().flatMap(WorkloadKind::of));
    }

    private String installAdvice() {
        boolean hasManifests = spec.change() instanceof ReleaseSpec.Change.Apply
                || spec.change() instanceof ReleaseSpec.Change.Delegated delegated
                        && delegated.tool() instanceof HelmChart;
        if (!hasManifests) {
            return "";
        }
        return spec.workload().kind().updatesInPlace()
                ? ". 'install' needs a Deployment as the app. Install this one with 'helm install' or 'kubectl apply' first"
                : ". To install the app, set 'install'";
    }

    /** Returns the workload that a first installation will create, without pods. */
    private HasMetadata placeholder() {
        ObjectNode declared = spec.change() instanceof ReleaseSpec.Change.Apply apply
                ? Json.valueToTree(apply.manifests().app(spec.app()).orElseThrow())
                : HelmPreflight.notRendered(spec);
        declared.withObject("/metadata/annotations").put(ReleaseLabels.INSTALLED_BY, ReleaseLabels.INCOMPLETE);
        declared.withObject("/metadata/labels").remove(ReleaseLabels.RELEASE);
        declared.withObjectProperty("spec").put("replicas", 0);
        return Json.convertValue(declared, spec.kind().type());
    }

    private CompletableFuture<PreflightResult> present(
            HasMetadata stable, Function<WorkloadObjects, CompletableFuture<PreflightResult>> evaluation) {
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
        WorkloadStrategy strategy = process.strategy(spec);
        strategy.roles().forEach(role -> permissions.addAll(role.permissions()));
        if (spec.traffic().setsRoutes()) {
            permissions.addAll(Role.TRAFFIC.permissions());
            process.traffic().of(spec.traffic().routes()).stream()
                    .filter(backend -> !backend.isFound())
                    .forEach(backend -> permissions.add(RbacPermission.ofRoutes(backend.kind())));
        }
        if (spec.change().config().isPresent()) {
            permissions.addAll(Role.CONFIG.permissions());
        }
        // Start reading without waiting for the permission check, which usually passes. If that check fails, any read
        // errors are ignored.
        CompletableFuture<? extends WorkloadObjects> read = strategy.read(cluster, stable);
        return PermissionReview.missing(cluster, permissions, spec.namespace())
                .thenCompose(missing -> missing.isEmpty()
                        ? read.thenCompose(evaluation)
                        : CompletableFuture.completedFuture(refused(
                                Optional.of(stable),
                                missing.stream()
                                        .map(each -> describe(each, strategy.roles()))
                                        .toList())));
    }

    /** Names the example file if the permission belongs to one of these roles. */
    static String describe(RbacPermission.Missing missing, List<Role> roles) {
        return missing.describe()
                + roles.stream()
                        .filter(role -> role.permissions().contains(missing.right()))
                        .map(role -> ". See examples/rbac/" + role.file())
                        .findFirst()
                        .orElse("");
    }

    private CompletableFuture<PreflightResult> evaluate(WorkloadObjects objects) {
        Problems problems = new Problems();
        return RequestedTemplate.of(
                        cluster, spec.kind(), spec.change(), objects.stable(), objects.revisions(), problems)
                .thenCompose(wanted -> evaluate(objects, wanted, problems));
    }

    /** Checks the release of a template that is already known. */
    CompletableFuture<PreflightResult> evaluate(
            WorkloadObjects objects, Optional<PodTemplateSpec> wanted, Problems problems) {
        return objects.checkUpdate(request(), wanted, problems);
    }

    CompletableFuture<PreflightResult> evaluateInstall(WorkloadObjects objects, HasMetadata wanted) {
        return objects.checkInstall(request(), wanted);
    }

    private PreflightRequest request() {
        return new PreflightRequest(member, spec, release, imageSources, process.traffic());
    }

    PreflightResult refused(Optional<? extends HasMetadata> stable, List<String> problems) {
        return request().refused(stable, problems);
    }
}
