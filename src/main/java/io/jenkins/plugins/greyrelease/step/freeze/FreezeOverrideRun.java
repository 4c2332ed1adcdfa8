package io.jenkins.plugins.greyrelease.step.freeze;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeOverride;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.AbstractTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Stores an override in each cluster that has a freeze or a window, even if the cluster is not frozen yet. */
final class FreezeOverrideRun extends AbstractTask {
    private final FreezeOverrideArgs args;
    private final List<FleetMember> members;

    /** @param isStored false if the cluster has no freeze, or if the override has failed */
    private record Result(String cluster, boolean isStored, Optional<KubeException> failure) {}

    FreezeOverrideRun(StepEnvironment host, FreezeOverrideArgs args, List<FleetMember> members) {
        super(host);
        this.args = args;
        this.members = List.copyOf(members);
    }

    @Override
    public CompletableFuture<StepOutcome> start() {
        status = "overriding the freezes";
        Instant now = host.scheduler().now();
        FreezeOverride override = new FreezeOverride(
                args.namespace() + "/" + args.name().name(),
                args.reason(),
                host.byUser(),
                now.truncatedTo(ChronoUnit.SECONDS),
                now.plus(args.duration()).truncatedTo(ChronoUnit.SECONDS));
        return Futures.all(
                        members.stream().map(member -> store(member, override)).toList())
                .thenComposeAsync(results -> report(results, override), host.scheduler());
    }

    private CompletableFuture<Result> store(FleetMember member, FreezeOverride override) {
        FreezeStore store = new FreezeStore(member.cluster(), host.scheduler());
        return store.read()
                .thenCompose(calendar -> calendar.isEmpty() && !calendar.isForbidden()
                        ? CompletableFuture.completedFuture(false)
                        : store.add(override).thenApply(isChanged -> true))
                .handle((isStored, failure) -> new Result(
                        member.name(),
                        failure == null && isStored,
                        Optional.ofNullable(failure)
                                .map(cause -> KubeException.of(member.name(), "override the freezes", cause))));
    }

    private CompletableFuture<StepOutcome> report(List<Result> results, FreezeOverride override) {
        results.stream()
                .filter(each -> each.failure().isEmpty())
                .forEach(each -> host.log("[" + each.cluster() + "] "
                        + (each.isStored()
                                ? (host.isDryRun() ? "freezes would be " : "freezes are ") + override.describe()
                                : "no freeze is set, so there is nothing to override")));
        List<KubeException> failures =
                results.stream().flatMap(each -> each.failure().stream()).toList();
        if (failures.isEmpty()) {
            return end(Status.SUCCESS, "", results, override);
        }
        Status otherwise = results.stream().anyMatch(Result::isStored) ? Status.FAILURE : Status.REFUSED;
        return end(
                Status.of(failures, otherwise),
                failures.stream()
                        .map(KubeException::getMessage)
                        .collect(Collectors.joining("\n", "cannot override the freezes: ", "")),
                results,
                override);
    }

    private CompletableFuture<StepOutcome> end(
            Status end, String reason, List<Result> results, FreezeOverride override) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("app", override.app());
        result.put("until", override.until().toString());
        result.put(
                "changed",
                new ArrayList<>(results.stream()
                        .filter(Result::isStored)
                        .map(Result::cluster)
                        .toList()));
        outcome.complete(new StepOutcome(end, reason, result));
        return outcome;
    }
}
