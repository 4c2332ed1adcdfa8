package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The checks that every workload needs before it is held, whichever tool applies its new version. */
record HeldPreflight(Preflight app, WorkloadObjects objects) {

    /**
     * A workload other than the app's own.
     *
     * @param template its predicted pod template
     * @param mayChange false if the workload is held only as a precaution, and is left out if it cannot be held
     */
    record Other(HasMetadata live, PodTemplateSpec template, boolean mayChange) {}

    /**
     * @param applied the objects that the tool applies
     * @param delegation creates the journal's entry from the app's admitted template
     */
    CompletableFuture<PreflightResult> check(
            PodTemplateSpec template,
            List<Other> others,
            List<HasMetadata> applied,
            Function<PodTemplateSpec, Delegation> delegation) {
        return app.evaluate(objects.after(applied, template), Optional.of(template), new Problems())
                .thenCombine(
                        Futures.all(others.stream()
                                .map(each -> check(each, applied))
                                .toList()),
                        (own, found) -> {
                            List<String> problems = new ArrayList<>(
                                    own instanceof PreflightResult.Refused refused ? refused.problems() : List.of());
                            found.forEach(each -> problems.addAll(each.problems()));
                            if (!(own instanceof PreflightResult.Ready ready)) {
                                return problems.isEmpty()
                                        ? refused(List.of(ManifestsPreflight.NO_NEW_REVISION))
                                        : refused(problems);
                            }
                            Journal journal = new Journal(
                                    MemberPreflight.revision(objects),
                                    ObjectChange.none(objects.stable()),
                                    found.stream()
                                            .flatMap(each -> each.follower().stream())
                                            .toList(),
                                    List.of(),
                                    delegation.apply(ready.template()));
                            if (journal.compressed().length > Journal.MAX_BYTES) {
                                problems.add(
                                        "the description of the changes is too large for a Secret. Release fewer changes at once");
                            }
                            return problems.isEmpty()
                                    ? ready.with(
                                            Optional.of(journal),
                                            found.stream()
                                                    .flatMap(each -> each.warnings().stream())
                                                    .toList())
                                    : refused(problems);
                        });
    }

    private CompletableFuture<MemberPreflight.Result> check(Other other, List<HasMetadata> applied) {
        PodTemplateSpec running = WorkloadFields.template(other.live());
        boolean isSame = TemplateHash.same(running, other.template());
        ObjectPlanner.Planned fields =
                new ObjectPlanner.Planned(ObjectChange.none(other.live()), Optional.of(other.live()), List.of());
        return new MemberPreflight(app)
                .check(
                        fields,
                        isSame ? NewTemplate.marked(running, "") : other.template(),
                        app.spec().change(),
                        applied)
                .thenApply(result -> new MemberPreflight.Result(
                        result.follower().map(each -> isSame ? each.with(running) : each),
                        other.mayChange() || Workloads.isLockedByOther(other.live(), "")
                                ? result.problems()
                                : List.of(),
                        other.mayChange() ? result.warnings() : List.of()));
    }

    Optional<HasMetadata> sibling(String name) {
        return objects.siblings().stream()
                .map(HasMetadata.class::cast)
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Whether this execution of the step has finished in the cluster. Its process can die before the step ends. */
    private CompletableFuture<Boolean> hasFinished(String request) {
        return AppliedBy.of(objects.stable())
                .filter(mark -> AppliedBy.hasFinished(mark.release(), objects.stable()))
                .map(mark -> Journal.find(app.member().cluster(), app.spec().namespace(), mark.journalName())
                        .thenApply(journal -> journal.flatMap(Journal::delegated)
                                .filter(each -> each.request().equals(request))
                                .isPresent()))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    /** Checks a new version. */
    CompletableFuture<PreflightResult> evaluate(ReleaseSpec.Change.Delegated change) {
        return new MemberPreflight(app)
                .missingPermissions(List.of())
                .thenCompose(missing -> !missing.isEmpty()
                        ? CompletableFuture.completedFuture(refused(missing))
                        : hasFinished(change.request()).thenCompose(finished -> {
                            if (finished) {
                                return CompletableFuture.completedFuture(done());
                            }
                            return change.tool() instanceof DeployScripts scripts
                                    ? pausedInManifests(scripts)
                                            .thenCompose(problems -> problems.isEmpty()
                                                    ? scripts(change, scripts)
                                                    : CompletableFuture.completedFuture(refused(problems)))
                                    : new HelmPreflight(this).upgrade(change);
                        }));
    }

    /** The next apply of a manifest that sets {@code spec.paused} would lift the hold. */
    private CompletableFuture<List<String>> pausedInManifests(DeployScripts scripts) {
        ObjectPlanner planner =
                new ObjectPlanner(app.member().cluster(), app.spec().namespace());
        return Futures.all(Stream.concat(Stream.of(app.spec().app()), scripts.workloads().stream())
                        .flatMap(name -> sibling(name).stream())
                        .map(live -> planner.find(ObjectContent.of(live)))
                        .toList())
                .thenApply(found -> found.stream()
                        .flatMap(Optional::stream)
                        .filter(live -> ObjectPlanner.wasApplied(live, "paused"))
                        .map(
                                live -> "the manifest of " + Workloads.named(live)
                                        + " sets spec.paused, so applying it would unpause the Deployment and replace all pods at once. Remove the field, and apply that change first")
                        .toList());
    }

    /** The effect of a script is unknown, so each Deployment is checked as if only its image changed. */
    private CompletableFuture<PreflightResult> scripts(ReleaseSpec.Change.Delegated change, DeployScripts scripts) {
        PodTemplateSpec running = WorkloadFields.template(objects.stable());
        String image = change.image().map(ReleaseSpec.Change.Image::image).orElse("");
        if (scripts.type() == DeployTool.Type.GITOPS
                && PodImages.includes(running, image)
                && !Workloads.paused(objects.stable())) {
            return CompletableFuture.completedFuture(done());
        }
        Problems problems = new Problems();
        PodTemplateSpec predicted = change.image()
                .flatMap(each -> NewTemplate.of(each, objects.stable(), List.of(), problems))
                .filter(each -> !TemplateHash.same(each, running))
                .orElseGet(() -> NewTemplate.marked(running, change.fingerprint()));
        List<Other> others = new ArrayList<>();
        scripts.workloads().forEach(name -> sibling(name)
                .ifPresentOrElse(
                        live -> others.add(new Other(live, WorkloadFields.template(live), true)),
                        () -> problems.add("Deployment " + name + " does not exist in namespace "
                                + app.spec().namespace() + ". Check the key \"workloads\" of '"
                                + scripts.type().parameter() + "'")));
        return !problems.isEmpty()
                ? CompletableFuture.completedFuture(refused(problems.found()))
                : check(
                        predicted,
                        others,
                        List.of(),
                        admitted -> new Delegation(
                                scripts.type(),
                                scripts.timeout().toSeconds(),
                                change.fingerprint(),
                                change.request(),
                                image,
                                running,
                                admitted,
                                false,
                                true,
                                null));
    }

    PreflightResult done() {
        return new PreflightResult.Done(app.member().name(), objects.stable());
    }

    PreflightResult refused(List<String> problems) {
        return app.refused(Optional.of(objects.stable()), problems);
    }
}
