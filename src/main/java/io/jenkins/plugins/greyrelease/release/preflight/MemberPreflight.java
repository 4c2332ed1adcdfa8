package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PermissionReview;
import io.jenkins.plugins.greyrelease.kube.RbacPermission;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.LastApplied;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Checks the workloads that are released together with the app, and the permissions for changing other objects. */
record MemberPreflight(Preflight app) {
    /**
     * The result for one workload.
     *
     * @param follower empty if there are problems, or if the pod template does not change
     */
    record Result(Optional<Follower> follower, List<String> problems, List<String> warnings) {}

    /**
     * Runs the same checks as for the app's own workload.
     *
     * @param change the workload's own part of the release
     * @param applied the objects that the release applies before it starts a pod
     */
    CompletableFuture<Result> check(
            ObjectPlanner.Planned fields, PodTemplateSpec template, Change change, List<HasMetadata> applied) {
        HasMetadata live = fields.live().orElseThrow();
        String holder = Workloads.label(live, ReleaseLabels.RELEASE);
        if (!holder.isEmpty()) {
            return CompletableFuture.completedFuture(new Result(
                    Optional.empty(),
                    List.of(Workloads.named(live) + " is locked by release " + holder
                            + ". Wait for that release to finish, or roll it back"),
                    List.of()));
        }
        Preflight preflight = app.of(app.spec().forFollower(live, change));
        WorkloadStrategy strategy = app.strategies().of(live);
        return missingPermissions(strategy)
                .thenCompose(missing -> missing.isEmpty()
                        ? strategy.read(app.member().cluster(), live)
                                .thenCompose(objects -> preflight.evaluate(
                                        objects.after(applied, template), Optional.of(template), new Problems()))
                        : CompletableFuture.completedFuture(app.refused(Optional.of(live), missing)))
                .thenApply(result -> result(fields, change, result));
    }

    private CompletableFuture<List<String>> missingPermissions(WorkloadStrategy strategy) {
        List<RbacPermission> permissions = strategy.roles().stream()
                .flatMap(role -> role.permissions().stream())
                .toList();
        return permissions.isEmpty()
                ? CompletableFuture.completedFuture(List.of())
                : PermissionReview.missing(
                                app.member().cluster(), permissions, app.spec().namespace())
                        .thenApply(missing -> missing.stream()
                                .map(each -> Preflight.describe(each, strategy.roles()))
                                .toList());
    }

    private static Result result(ObjectPlanner.Planned fields, Change change, PreflightResult result) {
        UnaryOperator<String> named = text -> text.startsWith(fields.change().named())
                ? text
                : fields.change().named() + ": " + text;
        if (!(result instanceof PreflightResult.Ready ready)) {
            List<String> problems = result instanceof PreflightResult.Refused refused ? refused.problems() : List.of();
            return new Result(Optional.empty(), problems.stream().map(named).toList(), List.of());
        }
        PreflightResult.Limits limits = ready.limits();
        Follower follower = new Follower(
                fields.change(),
                WorkloadFields.selector(ready.stable()),
                WorkloadFields.template(ready.stable()),
                ready.template(),
                new Follower.Limits(
                        limits.desired(),
                        limits.surge(),
                        limits.surgeLimits(),
                        limits.minReady().toSeconds(),
                        limits.maxReplicas()),
                LastApplied.names(change));
        Stream<String> warnings =
                Stream.concat(ready.unproven().stream(), ReleaseRemarks.autoscalerLimit(limits).stream());
        return new Result(Optional.of(follower), List.of(), warnings.map(named).toList());
    }

    /** Returns the missing permissions for storing the journal, and for applying and undoing its changes. */
    CompletableFuture<List<String>> missingPermissions(List<ObjectChange> changes) {
        List<RbacPermission> permissions = new ArrayList<>(List.of(RbacPermission.ofJournals()));
        changes.stream()
                .map(ObjectChange::kind)
                .filter(kind -> !kind.equals(Kind.SECRET))
                .distinct()
                .forEach(kind -> permissions.add(RbacPermission.toApply(kind)));
        return PermissionReview.missing(
                        app.member().cluster(), permissions, app.spec().namespace())
                .thenApply(missing -> missing.stream()
                        .map(each -> each.describe() + ". See examples/rbac/"
                                + roleFor(each.right().kind()).file())
                        .toList());
    }

    private Role roleFor(Kind<?> kind) {
        return Stream.of(WorkloadKind.values())
                .filter(each -> each.kind().equals(kind))
                .flatMap(each -> app.strategies().of(each).roles().stream())
                .findFirst()
                .orElse(Role.MANIFESTS);
    }

    /** Returns the revision number of the workload's current pod template. */
    static long revision(WorkloadObjects objects) {
        return RevisionHistory.of("", objects.stable(), objects.revisions())
                .now()
                .number();
    }
}
