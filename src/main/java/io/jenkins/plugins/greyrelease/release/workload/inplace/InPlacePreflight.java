package io.jenkins.plugins.greyrelease.release.workload.inplace;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.WriteOptions;
import io.jenkins.plugins.greyrelease.manifest.ObjectShape;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigCheck;
import io.jenkins.plugins.greyrelease.release.preflight.NewPodsCheck;
import io.jenkins.plugins.greyrelease.release.preflight.OwnerRules;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.release.workload.PreflightRequest;
import io.jenkins.plugins.greyrelease.release.workload.PreflightResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Checks whether a StatefulSet or DaemonSet can get a new pod template in batches. Uses only reads and dry runs. */
record InPlacePreflight(PreflightRequest request, InPlaceObjects objects) {

    private HasMetadata stable() {
        return objects.stable();
    }

    private ReleaseSpec spec() {
        return request.spec();
    }

    CompletableFuture<PreflightResult> check(Optional<PodTemplateSpec> wanted, Problems problems) {
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(refused(problems.found()));
        }
        if (isRunning(wanted.get())) {
            return CompletableFuture.completedFuture(done());
        }
        List<String> warnings = new ArrayList<>(rules(wanted.get(), problems));
        return new NewPodsCheck(request.cluster(), spec(), request.images())
                .ofUpdate(objects, wanted.get())
                .thenCompose(found -> {
                    found.problems().forEach(problems::add);
                    warnings.addAll(found.warnings());
                    return problems.isEmpty()
                            ? admit(wanted.get(), warnings)
                            : CompletableFuture.completedFuture(refused(problems.found()));
                });
    }

    /** Adds problems, and returns warnings. */
    private List<String> rules(PodTemplateSpec wanted, Problems problems) {
        String named = Workloads.named(stable());
        InPlaceStrategy strategy = objects.strategy();
        OwnerRules.check(spec(), stable(), problems);
        strategy.hold()
                .restriction(stable())
                .ifPresent(restriction -> problems.add(named + " has " + restriction
                        + ", so a user or an operator decides when its pods are replaced. To release it in batches, give it the"
                        + " strategy RollingUpdate for all pods"));
        if (Integer.valueOf(0).equals(WorkloadFields.spec(stable(), "revisionHistoryLimit"))) {
            problems.add(
                    named
                            + " has revisionHistoryLimit 0, so its old version would be lost before the last check. Set the limit to 1 or more");
        }
        if (!Selector.matches(WorkloadFields.selector(stable()), AppObjects.podLabels(wanted))) {
            problems.add("the labels " + AppObjects.podLabels(wanted)
                    + " of the new pod template do not match the immutable selector of " + named
                    + ". Keep the selector's labels in the pod template");
        }
        Duration minReady = strategy.limits(spec(), stable()).minReady();
        if (minReady.compareTo(spec().timing().progressDeadline()) >= 0) {
            problems.add("the pods of " + named + " become available only after minReadySeconds ("
                    + minReady.toSeconds() + " s). Set a longer 'progressDeadline'");
        }
        Optional<String> hash = new Revisions(stable(), objects.revisions()).latest();
        if (hash.isEmpty()) {
            problems.add("the controller has not recorded the current pod template of " + named
                    + " as a revision yet. Try again in a moment");
            return List.of();
        }
        PodReplacement.Input running =
                new PodReplacement.Input(stable(), objects.pods(), objects.read(), hash.get(), false);
        List<Place> behind = strategy.pods().places(running).stream()
                .filter(each -> each.isOutdated() && !each.isSkipped())
                .toList();
        // A rollback is the way out of a rollout that is stuck.
        if (!behind.isEmpty() && !spec().isRollback()) {
            problems.add(named + " has a rollout in progress (not updated: " + Place.names(behind)
                    + "). Wait for the rollout to finish. If it is stuck, roll back");
        }
        return Stream.concat(
                        strategy.pods().check(running, spec(), wanted, problems).stream(),
                        OwnerRules.controlled(stable()).filter(text -> !spec().gitopsHandled()).stream())
                .toList();
    }

    /** Sends the hold and the template as a dry run, to see how webhooks and defaulting change them. */
    private CompletableFuture<PreflightResult> admit(PodTemplateSpec wanted, List<String> warnings) {
        InPlaceStrategy strategy = objects.strategy();
        // Without the resourceVersion, the dry run does not conflict with status updates.
        HasMetadata seen = ObjectShape.with(
                stable(), "metadata", ObjectShape.with(stable().getMetadata(), "resourceVersion", null));
        HasMetadata held = WorkloadFields.withTemplate(strategy.hold().set(seen, true), wanted);
        return request.cluster()
                .update(strategy.kind(), seen, held, WriteOptions.DRY_RUN)
                .thenCompose(admitted -> {
                    PodTemplateSpec template = WorkloadFields.template(admitted);
                    if (isRunning(template)) {
                        return CompletableFuture.completedFuture(done());
                    }
                    if (!strategy.hold().isSet(admitted)) {
                        return CompletableFuture.completedFuture(refused(
                                List.of("an admission policy resets the update strategy of " + Workloads.named(stable())
                                        + ", so its pods cannot be held. Exempt it from that policy")));
                    }
                    return new ConfigCheck(request.cluster(), spec(), request.release())
                            .problems(template)
                            .thenApply(problems -> problems.isEmpty()
                                    ? new PreflightResult.Ready(
                                            request.member().name(),
                                            stable(),
                                            template,
                                            objects.scaler(),
                                            strategy.limits(spec(), stable()),
                                            warnings,
                                            List.of(),
                                            Optional.empty())
                                    : refused(problems));
                });
    }

    private boolean isRunning(PodTemplateSpec template) {
        return TemplateHash.same(template, WorkloadFields.template(stable()));
    }

    private PreflightResult done() {
        return new PreflightResult.Done(request.member().name(), stable());
    }

    private PreflightResult refused(List<String> problems) {
        return request.refused(Optional.of(stable()), problems);
    }
}
