package io.jenkins.plugins.greyrelease.release.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.objects.AppliedBy;
import io.jenkins.plugins.greyrelease.release.objects.Delegation;
import io.jenkins.plugins.greyrelease.release.objects.Follower;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.objects.JournalUndo;
import io.jenkins.plugins.greyrelease.release.objects.ObjectChange;
import io.jenkins.plugins.greyrelease.release.objects.ObjectKinds;
import io.jenkins.plugins.greyrelease.release.objects.ObjectPlanner;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.version.RevisionHistory;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import io.jenkins.plugins.greyrelease.release.workload.WorkloadObjects;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Extends a rollback with the other objects and workloads that releases have changed since the target revision.
 * Whatever cannot be restored causes a warning, because it must not block the rollback of the app's pods.
 */
record UndoPreflight(Preflight app, MemberPreflight members, WorkloadObjects objects) {
    /** The part of the rollback that concerns one object. */
    private record Part(Optional<ObjectChange> change, Optional<Follower> follower, List<String> warnings) {}

    CompletableFuture<PreflightResult> extend(PreflightResult.Ready ready) {
        if (AppliedBy.of(objects.stable())
                .filter(mark -> mark.app().equals(app.spec().app()))
                .isEmpty()) {
            return CompletableFuture.completedFuture(ready);
        }
        long target = RevisionHistory.of("", objects.stable(), objects.revisions()).before().stream()
                .filter(each -> TemplateHash.same(each.template(), ready.template()))
                .mapToLong(RevisionHistory.Revision::number)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return Journal.history(app.member().cluster(), objects.stable())
                .<PreflightResult>thenCompose(history -> followsGit(history)
                        ? CompletableFuture.completedFuture(
                                app.refused(
                                        Optional.of(objects.stable()),
                                        List.of(
                                                "the running version came from Git, so the GitOps controller would revert a rollback. Release the previous image with the commands of 'gitops'")))
                        : extend(ready, target, history).thenApply(PreflightResult.class::cast))
                .exceptionally(failure -> {
                    KubeException cause = KubeCalls.cause(app.member().name(), "read the saved objects", failure);
                    if (cause.passing()) {
                        throw cause;
                    }
                    return podsOnly(ready, cause.getMessage());
                });
    }

    /** Some GitOps controllers leave no mark on the workload. */
    private boolean followsGit(Map<String, Journal> history) {
        return history.values().stream()
                .limit(1)
                .flatMap(each -> each.delegated().stream())
                .anyMatch(each -> each.followsGit()
                        && TemplateHash.same(each.newTemplate(), WorkloadFields.template(objects.stable())));
    }

    private CompletableFuture<PreflightResult.Ready> extend(
            PreflightResult.Ready ready, long target, Map<String, Journal> history) {
        List<Journal> newer = history.values().stream()
                .takeWhile(each -> each.fromRevision() >= target)
                .toList();
        if (history.isEmpty() || target == Long.MAX_VALUE) {
            return CompletableFuture.completedFuture(podsOnly(ready, "their state in that version is not known"));
        }
        if (newer.isEmpty()) {
            return CompletableFuture.completedFuture(ManagingTool.of(objects.stable())
                    .map(tool -> podsOnly(ready, tool.title() + " has changed them outside a release"))
                    .orElse(ready));
        }
        Journal oldest = newer.get(newer.size() - 1);
        boolean isCut = newer.size() == history.size()
                && oldest.fromRevision() > target
                && oldest.workload().previous().isPresent();
        List<String> warnings = isCut
                ? List.of("the other objects of the manifests are restored only to revision " + oldest.fromRevision()
                        + ", because their earlier state is no longer saved")
                : List.of();
        return members.missingPermissions(
                        newer.stream().flatMap(JournalUndo::changes).toList())
                .thenCompose(missing -> missing.isEmpty()
                        ? restore(ready.with(Optional.empty(), warnings), newer)
                        : CompletableFuture.completedFuture(podsOnly(ready, String.join("; ", missing))));
    }

    private static PreflightResult.Ready podsOnly(PreflightResult.Ready ready, String reason) {
        return ready.with(
                Optional.empty(),
                List.of("only the app's own pods are rolled back, but not the other objects of its manifests: "
                        + reason));
    }

    /** Lets Helm restore the objects if the oldest of the releases replaced exactly the target version. */
    private CompletableFuture<PreflightResult.Ready> restore(PreflightResult.Ready ready, List<Journal> journals) {
        Optional<Delegation> oldest =
                journals.stream().flatMap(each -> each.delegated().stream()).reduce((newer, older) -> older);
        Function<String, CompletableFuture<PreflightResult.Ready>> pods = reason -> undo(
                ready.with(
                        Optional.empty(),
                        List.of(
                                "only pods are rolled back, but not the other objects that the deploy tool has changed: "
                                        + reason)),
                journals);
        if (oldest.isEmpty()) {
            return undo(ready, journals);
        }
        if (oldest.get().helmPlan().isEmpty()) {
            return pods.apply("to restore them too, release the old version with 'deploy'");
        }
        if (!TemplateHash.same(oldest.get().oldTemplate(), ready.template())) {
            return pods.apply(
                    "the Helm revision of that version is unknown. Find it with 'helm history', and run 'helm rollback' afterwards");
        }
        return new HelmPreflight(new HeldPreflight(app, objects))
                .rollback(oldest.get(), ready.template())
                .thenCompose(result -> result instanceof PreflightResult.Refused refused
                        ? pods.apply(String.join("; ", refused.problems()) + ". Afterwards, run "
                                + oldest.get().describe(true, app.spec().namespace()))
                        : CompletableFuture.completedFuture((PreflightResult.Ready) result));
    }

    private CompletableFuture<PreflightResult.Ready> undo(PreflightResult.Ready ready, List<Journal> journals) {
        ObjectPlanner planner =
                new ObjectPlanner(app.member().cluster(), app.spec().namespace());
        ObjectKinds kinds = ObjectKinds.of(app.member().spec());
        Map<String, ObjectChange> named = new LinkedHashMap<>();
        journals.stream()
                .flatMap(JournalUndo::changes)
                .filter(each -> kinds.allowed(each.after()).isPresent())
                .forEach(each -> named.putIfAbsent(each.named(), each));
        return Futures.all(named.values().stream()
                        .map(each -> planner.find(each.after()))
                        .toList())
                .thenCombine(
                        KubeCalls.workloads(app.member().cluster(), app.spec().namespace()), (found, workloads) -> {
                            Map<String, HasMetadata> live = new LinkedHashMap<>();
                            found.forEach(each -> each.ifPresent(object -> live.put(Workloads.named(object), object)));
                            JournalUndo undo = JournalUndo.of(journals, live, workloads);
                            List<HasMetadata> applied = undo.objects().values().stream()
                                    .filter(each -> WorkloadKind.of(each).isEmpty())
                                    .toList();
                            return Futures.all(live.keySet().stream()
                                            .map(name -> part(
                                                    planner,
                                                    live.get(name),
                                                    undo.objects().get(name),
                                                    applied))
                                            .toList())
                                    .thenApply(parts -> combine(ready, parts, undo.left()));
                        })
                .thenCompose(result -> result);
    }

    private CompletableFuture<Part> part(
            ObjectPlanner planner, HasMetadata live, HasMetadata wanted, List<HasMetadata> applied) {
        boolean isWorkload = WorkloadKind.of(live).isPresent();
        return planner.replace(live, wanted, isWorkload).thenCompose(planned -> {
            if (!planned.problems().isEmpty()) {
                return CompletableFuture.completedFuture(skipped(live, planned.problems()));
            }
            if (isWorkload && !TemplateHash.same(WorkloadFields.template(live), WorkloadFields.template(wanted))) {
                return members.check(
                                planned,
                                WorkloadFields.template(wanted),
                                app.spec().change(),
                                applied)
                        .thenApply(result -> result.problems().isEmpty()
                                ? new Part(Optional.empty(), result.follower(), result.warnings())
                                : skipped(live, result.problems()));
            }
            return CompletableFuture.completedFuture(
                    new Part(Optional.of(planned.change()), Optional.empty(), List.of()));
        });
    }

    private static Part skipped(HasMetadata live, List<String> reasons) {
        return new Part(
                Optional.empty(),
                Optional.empty(),
                List.of(JournalUndo.notRestored(Workloads.named(live), String.join("; ", reasons))));
    }

    private PreflightResult.Ready combine(PreflightResult.Ready ready, List<Part> parts, List<String> left) {
        String own = Workloads.named(objects.stable());
        List<ObjectChange> changes =
                parts.stream().flatMap(each -> each.change().stream()).toList();
        Optional<Journal> journal = changes.stream()
                .filter(each -> each.named().equals(own))
                .findFirst()
                .map(workload -> new Journal(
                        MemberPreflight.revision(objects),
                        workload,
                        parts.stream().flatMap(each -> each.follower().stream()).toList(),
                        changes.stream()
                                .filter(each -> each.differs() && !each.named().equals(own))
                                .toList()))
                .filter(each -> each.compressed().length <= Journal.MAX_BYTES);
        List<String> warnings = Stream.concat(left.stream(), parts.stream().flatMap(each -> each.warnings().stream()))
                .toList();
        return journal.isPresent()
                ? ready.with(journal, warnings)
                : podsOnly(
                        ready.with(Optional.empty(), warnings),
                        "the app's workload cannot be restored, or the objects are too large");
    }
}
