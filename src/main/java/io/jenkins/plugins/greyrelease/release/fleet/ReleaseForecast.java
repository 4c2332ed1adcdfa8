package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.extension.Extensions;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.informer.Informers;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.RunningVersion;
import io.jenkins.plugins.greyrelease.release.decide.RemainingChecks;
import io.jenkins.plugins.greyrelease.release.objects.Journal;
import io.jenkins.plugins.greyrelease.release.preflight.ConfigChanges;
import io.jenkins.plugins.greyrelease.release.preflight.ImageChanges;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseRemarks;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart;
import io.jenkins.plugins.greyrelease.release.state.PlanBinding;
import io.jenkins.plugins.greyrelease.release.state.TemplateHash;
import io.jenkins.plugins.greyrelease.release.workload.RolloutContext;
import io.jenkins.plugins.greyrelease.release.workload.registry.WorkloadStrategies;
import io.jenkins.plugins.greyrelease.runtime.Ids;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.runtime.ProcessProof;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Predicts what a release would do if it started now. The prediction runs the release's preflight and computes a plan
 * from the clusters' current pod counts. It changes nothing, because all writes are server-side dry runs.
 *
 * @param plan the plan, with the hash that the release would have; empty if the release would be rejected
 * @param resumedRelease the ID of the release that would be resumed; empty for a new release
 * @param remarks notes for the user. They name the target of a rollback. They also name any clusters that pull the new
 *     images from another registry, allow missing pods, or differ from the manifest outside the pod template
 * @param fromElsewhere new images that have no tag, or whose repository differs from that of the running image
 * @param unproven warnings about what could not be checked; these do not stop the release
 * @param checksLeft see {@code Release.checksLeft}
 * @param already clusters that already run the new version
 * @param problems why the release would not start
 * @param answered whether all clusters responded without an error
 * @param running the version that each cluster currently runs
 * @param createsNamespace whether the plan is empty only because the release must first create its namespace
 */
public record ReleaseForecast(
        Optional<Plan> plan,
        String resumedRelease,
        List<String> remarks,
        List<String> fromElsewhere,
        List<String> unproven,
        List<String> checksLeft,
        List<String> already,
        List<Message> problems,
        boolean answered,
        Map<String, RunningVersion> running,
        boolean createsNamespace) {
    public ReleaseForecast {
        remarks = List.copyOf(remarks);
        fromElsewhere = List.copyOf(fromElsewhere);
        unproven = List.copyOf(unproven);
        checksLeft = List.copyOf(checksLeft);
        already = List.copyOf(already);
        problems = List.copyOf(problems);
        running = Map.copyOf(running);
    }

    /** Returns the context of a process that only makes forecasts. */
    public static ProcessContext context(
            Fleet fleet, Registries registries, Scheduler scheduler, Ids ids, Extensions extensions) {
        return new ProcessContext(
                () -> fleet,
                () -> registries,
                scheduler,
                ids,
                new Informers(scheduler, ids),
                extensions,
                "plan",
                ProcessProof.NONE,
                WorkloadStrategies.ALL,
                Deployer.NONE);
    }

    /**
     * Queries clusters and registries. Never fails with a {@link io.jenkins.plugins.greyrelease.kube.KubeException}.
     */
    public static CompletableFuture<ReleaseForecast> of(ProcessContext process, ReleaseSpec spec) {
        return open(process, spec).thenCompose(result -> of(process, spec, result));
    }

    /**
     * Like {@link #of(ProcessContext, ReleaseSpec)}, and also applies the freezes. If the release would first supersede
     * another release, the forecast has neither a plan nor problems.
     */
    public static CompletableFuture<ReleaseForecast> ofDryRun(
            ProcessContext process, ReleaseSpec spec, boolean supersedes) {
        return open(process, spec)
                .thenCompose(result -> new FreezeCheck(process, spec)
                        .after(result, supersedes ? IfBusyChoice.SUPERSEDE : IfBusyChoice.REFUSE))
                .thenCompose(result -> supersedes && result instanceof ReleaseStart.Result.Busy
                        ? CompletableFuture.completedFuture(refused(List.of(), true, false))
                        : of(process, spec, result));
    }

    private static CompletableFuture<ReleaseStart.Result> open(ProcessContext process, ReleaseSpec spec) {
        return new ReleaseStart(process, spec, process.ids().next(5), false).open();
    }

    private static CompletableFuture<ReleaseForecast> of(
            ProcessContext process, ReleaseSpec spec, ReleaseStart.Result result) {
        if (!(result instanceof ReleaseStart.Result.Missed missed)) {
            return withConfig(result);
        }
        String remark = String.join(", ", missed.clusters()) + ": excluded from release " + missed.release()
                + ". That release has ended, but it left unfinished changes in the excluded clusters."
                + " Those changes will be rolled back before the new release starts";
        return open(process, spec.without(missed.clusters()))
                .thenCompose(ReleaseForecast::withConfig)
                .thenApply(others -> others.with(List.of(remark)));
    }

    /** Builds the forecast, including the changed lines of the configuration. */
    private static CompletableFuture<ReleaseForecast> withConfig(ReleaseStart.Result result) {
        return result instanceof ReleaseStart.Result.Open open
                ? ConfigChanges.of(open.state().spec(), open.contexts().values())
                        .thenApply(lines -> of(result)
                                .with(lines.stream()
                                        .map(line -> "new configuration: " + line)
                                        .toList()))
                : CompletableFuture.completedFuture(of(result));
    }

    private ReleaseForecast with(List<String> first) {
        return new ReleaseForecast(
                plan,
                resumedRelease,
                Stream.concat(first.stream(), remarks.stream()).toList(),
                fromElsewhere,
                unproven,
                checksLeft,
                already,
                problems,
                answered,
                running,
                createsNamespace);
    }

    private static ReleaseForecast of(ReleaseStart.Result result) {
        if (result instanceof ReleaseStart.Result.Open open) {
            List<String> already = open.contexts().values().stream()
                    .filter(RolloutContext::alreadyReleased)
                    .map(RolloutContext::name)
                    .toList();
            return new ReleaseForecast(
                    Optional.of(open.state().plan()),
                    open.attached() ? open.release() : "",
                    remarks(open),
                    open.attached()
                            ? List.of()
                            : ImageChanges.fromElsewhere(open.contexts().values()),
                    open.contexts().values().stream()
                            .flatMap(context -> context.unproven().stream().map(text -> context.name() + ": " + text))
                            .toList(),
                    RemainingChecks.describe(open.state()),
                    already,
                    List.of(),
                    true,
                    running(open),
                    false);
        }
        if (result instanceof ReleaseStart.Result.Refused rejection) {
            return refused(rejection.problems(), true, !rejection.namespaces().isEmpty());
        }
        return result instanceof ReleaseStart.Result.Busy busy
                ? refused(busy.problems(), true, false)
                : refused(((ReleaseStart.Result.Unanswered) result).problems(), false, false);
    }

    /** Returns the version that each cluster ran at the time of preflight. */
    public static Map<String, RunningVersion> running(ReleaseStart.Result.Open open) {
        Map<String, RunningVersion> running = new TreeMap<>();
        open.contexts()
                .forEach((name, context) -> (context.alreadyReleased() ? context.newTemplate() : context.oldTemplate())
                        .ifPresent(template -> running.put(
                                name,
                                new RunningVersion(
                                        PodImages.of(template),
                                        TemplateHash.of(template),
                                        context.routes(),
                                        context.journal()
                                                .map(Journal::overwrittenHashes)
                                                .orElse(Map.of())))));
        return running;
    }

    /** Returns the remarks. For a rollback, the target version comes first. */
    private static List<String> remarks(ReleaseStart.Result.Open open) {
        ReleaseSpec spec = open.state().spec();
        Stream<String> chosen = spec.isRollback()
                ? Stream.of(
                                PlanBinding.describe(PlanBinding.change(spec.change()))
                                        .text(),
                                open.nothingToDoReason())
                        .filter(text -> !text.isEmpty())
                : Stream.empty();
        return Stream.concat(
                        chosen,
                        ReleaseRemarks.of(
                                spec, open.state().plan(), open.contexts().values())
                                .stream())
                .toList();
    }

    private static ReleaseForecast refused(List<Message> problems, boolean answered, boolean createsNamespace) {
        return new ReleaseForecast(
                Optional.empty(),
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                problems,
                answered,
                Map.of(),
                createsNamespace);
    }
}
