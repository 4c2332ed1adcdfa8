package io.jenkins.plugins.greyrelease.release.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.preflight.DeclaredObjects.Declared;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Checks whether a set of manifests can be released in one cluster, and computes the release's {@link Journal}. */
record ManifestsPreflight(Preflight app, MemberPreflight members, Change.Apply apply) {

    static final String NO_NEW_REVISION = "an admission policy removes the annotation " + ReleaseLabels.MANIFESTS
            + " from the pod template, so the release cannot create a new revision. Allow that annotation";

    /**
     * Returns a template that differs from the running one. If only other objects change, the app's pods are still
     * replaced in batches. The checks then test pods that started with the new objects, and the release becomes a
     * revision that can be rolled back.
     */
    static PodTemplateSpec asNewRevision(PodTemplateSpec wanted, HasMetadata stable, Change change) {
        if (!(change instanceof Change.Apply set)
                || !RevisionHistory.isSameVersion(wanted, WorkloadFields.template(stable))) {
            return wanted;
        }
        return NewTemplate.marked(wanted, set.manifests().hash());
    }

    CompletableFuture<PreflightResult> evaluate(WorkloadObjects objects) {
        Problems problems = new Problems();
        String namespace = app.spec().namespace();
        List<HasMetadata> files = apply.manifests().objects().stream()
                .filter(each -> !ManifestRules.isOwnNamespace(ObjectContent.of(each), namespace))
                .toList();
        ObjectKinds kinds = ObjectKinds.of(app.member().spec());
        files.forEach(each ->
                ManifestRules.problem(ObjectContent.of(each), namespace, kinds).ifPresent(problems::add));
        if (!problems.isEmpty()) {
            return refused(objects, problems);
        }
        DeclaredObjects declared =
                new DeclaredObjects(app.member().cluster(), app.spec(), app.strategies(), apply.manifests(), objects);
        return declared.compare(files, problems).thenCompose(all -> {
            if (problems.isEmpty()
                    && !Workloads.isBeingInstalled(objects.stable())
                    && all.stream()
                            .noneMatch(each ->
                                    each.changes() || !each.planned().problems().isEmpty())) {
                return CompletableFuture.completedFuture(
                        new PreflightResult.Done(app.member().name(), objects.stable()));
            }
            List<ObjectChange> changes = all.stream()
                    .filter(Declared::changes)
                    .map(each -> each.planned().change())
                    .toList();
            return members.missingPermissions(changes).thenCompose(missing -> {
                missing.forEach(problems::add);
                if (problems.isEmpty() && apply.installs() && own(all).planned().lacksNamespace()) {
                    return checkNamespace(own(all));
                }
                return problems.isEmpty()
                        ? declared.rules(all).thenCompose(rules -> checkRules(declared, all, rules))
                        : refused(objects, problems);
            });
        });
    }

    private Declared own(List<Declared> all) {
        return all.stream().filter(this::isApp).findFirst().orElseThrow();
    }

    private CompletableFuture<PreflightResult> checkNamespace(Declared own) {
        NamespacePreflight namespace = new NamespacePreflight(app);
        ObjectChange change = own.planned().change();
        return namespace.check(
                namespace.declaredIn(apply.manifests().objects()).orElseGet(Json::createObjectNode),
                WorkloadFields.template(own.file()),
                isRecreated(change.after()) ? List.of(change.named() + " " + recreateProblem(own)) : List.of());
    }

    private CompletableFuture<PreflightResult> checkRules(
            DeclaredObjects declared, List<Declared> all, ObjectRules rules) {
        Problems problems = new Problems();
        List<String> warnings = new ArrayList<>();
        for (Declared each : all) {
            ObjectPlanner.Planned planned = each.planned();
            planned.problems().forEach(problems::add);
            if (each.template().isPresent() || isApp(each)) {
                memberProblem(each, rules)
                        .ifPresent(reason -> problems.add(planned.change().named() + " " + reason));
            } else if (each.changes()) {
                rules.problems(planned, apply.acceptsSharedConfig()).forEach(problems::add);
                rules.sharedConfigWarning(planned.change()).ifPresent(warnings::add);
            }
        }
        if (!Workloads.isBeingInstalled(declared.objects().stable())) {
            ManifestRules.newDaemonSets(all.stream().map(Declared::planned).toList())
                    .forEach(problems::add);
        }
        rules.routesWithoutPods(all.stream()
                        .filter(Declared::changes)
                        .map(Declared::planned)
                        .toList())
                .forEach(problems::add);
        return problems.isEmpty() ? checkDeployments(declared, all, warnings) : refused(declared.objects(), problems);
    }

    /** Whether the Deployment has the Recreate strategy although the release does not accept downtime. */
    private boolean isRecreated(JsonNode deployment) {
        return RecreateRules.hasRecreateStrategy(deployment)
                && app.spec().limits().capacity() != ReleaseSpec.Capacity.RECREATE;
    }

    private String recreateProblem(Declared deployment) {
        // The app's pods are replaced even if its template does not change. Only then does another app help.
        boolean anotherAppHelps = deployment.template().isEmpty()
                && apply.manifests().releasable().stream()
                        .anyMatch(each -> !each.getMetadata().getName().equals(apply.app())
                                && !isRecreated(ObjectContent.of(each)));
        return "uses the Recreate strategy, so its old and new version cannot run at the same time. "
                + (anotherAppHelps
                        ? "Set 'app' to another Deployment of the manifests"
                        : (deployment.template().isEmpty()
                                        ? "Apply the manifests with kubectl instead"
                                        : "Apply it separately first")
                                + ". If both versions can run together, change its strategy to RollingUpdate in the manifests"
                                + (deployment.planned().live().isPresent() ? " and in the cluster" : ""))
                + ". " + RecreateRules.ADVICE;
    }

    private Optional<String> memberProblem(Declared deployment, ObjectRules rules) {
        if (isRecreated(deployment.planned().change().after())) {
            return Optional.of(recreateProblem(deployment));
        }
        // The Deployment's own preflight explains a lock.
        return deployment
                .planned()
                .live()
                .filter(live -> !isApp(deployment)
                        && Workloads.label(live, ReleaseLabels.RELEASE).isEmpty())
                .flatMap(rules::owner);
    }

    private CompletableFuture<PreflightResult> checkDeployments(
            DeclaredObjects declared, List<Declared> all, List<String> warnings) {
        WorkloadObjects objects = declared.objects();
        Declared own = own(all);
        List<ObjectPlanner.Planned> others = all.stream()
                .filter(each -> each.changes() && each.template().isEmpty() && !isApp(each))
                .map(Declared::planned)
                .toList();
        List<HasMetadata> applied = Stream.concat(
                        others.stream().map(ObjectPlanner.Planned::predicted),
                        RecreateRules.withRecreateStrategy(all.stream()
                                .filter(each -> each.template().isPresent() || isApp(each))
                                .map(Declared::planned)))
                .toList();
        boolean installs = Workloads.isBeingInstalled(objects.stable());
        CompletableFuture<List<MemberPreflight.Result>> followers = Futures.all(all.stream()
                .filter(each -> each.template().isPresent() && !isApp(each))
                .map(each -> members.check(
                        each.planned(), each.template().orElseThrow(), declared.change(each.file()), applied))
                .toList());
        return (installs ? checkInstall(objects, own, applied) : checkUpdate(objects, own, applied))
                .thenCombine(followers, (result, found) -> {
                    Journal journal = new Journal(
                            installs ? Journal.NO_REVISION : MemberPreflight.revision(objects),
                            own.planned().change(),
                            found.stream()
                                    .flatMap(each -> each.follower().stream())
                                    .toList(),
                            others.stream().map(ObjectPlanner.Planned::change).toList());
                    return combine(objects, result, found, journal, warnings);
                });
    }

    private CompletableFuture<PreflightResult> checkUpdate(
            WorkloadObjects objects, Declared own, List<HasMetadata> applied) {
        PodTemplateSpec template = asNewRevision(
                own.template().orElse(WorkloadFields.template(objects.stable())), objects.stable(), apply);
        return app.evaluate(objects.after(applied, template), Optional.of(template), new Problems());
    }

    private CompletableFuture<PreflightResult> checkInstall(
            WorkloadObjects objects, Declared own, List<HasMetadata> applied) {
        HasMetadata admitted = own.planned().predicted();
        PodTemplateSpec template = own.template().orElse(WorkloadFields.template(admitted));
        HasMetadata wanted = WorkloadFields.withTemplate(
                WorkloadFields.withReplicas(admitted, Workloads.replicas(own.file())), template);
        return app.evaluateInstall(objects.after(applied, template), wanted);
    }

    private PreflightResult combine(
            WorkloadObjects objects,
            PreflightResult own,
            List<MemberPreflight.Result> followers,
            Journal journal,
            List<String> warnings) {
        List<String> problems =
                new ArrayList<>(own instanceof PreflightResult.Refused refused ? refused.problems() : List.of());
        followers.forEach(each -> problems.addAll(each.problems()));
        if (journal.compressed().length > Journal.MAX_BYTES) {
            problems.add(
                    "the changed objects are too large to save for a rollback, because a Secret can hold only 1 MiB. Release fewer changes at once");
        }
        if (own instanceof PreflightResult.Done) {
            problems.add(NO_NEW_REVISION);
        }
        return problems.isEmpty() && own instanceof PreflightResult.Ready ready
                ? ready.with(
                        Optional.of(journal),
                        Stream.concat(warnings.stream(), followers.stream().flatMap(each -> each.warnings().stream()))
                                .toList())
                : app.refused(Optional.of(objects.stable()), problems);
    }

    private boolean isApp(Declared declared) {
        return Workloads.named(declared.file()).equals(app.spec().kind().named(apply.app()));
    }

    private CompletableFuture<PreflightResult> refused(WorkloadObjects objects, Problems problems) {
        return CompletableFuture.completedFuture(app.refused(Optional.of(objects.stable()), problems.found()));
    }
}
