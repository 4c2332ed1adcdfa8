package io.jenkins.plugins.greyrelease.release.fleet;

import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.release.IfBusyChoice;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeCalendar;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeMessages;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeReader;
import io.jenkins.plugins.greyrelease.release.freeze.FreezeStore;
import io.jenkins.plugins.greyrelease.release.preflight.ProcessContext;
import io.jenkins.plugins.greyrelease.release.preflight.ReleaseStart.Result;
import io.jenkins.plugins.greyrelease.release.state.KubeCalls;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Rejects a new release if one of the clusters that it would change is frozen. Read-only. */
record FreezeCheck(ProcessContext process, ReleaseSpec spec) {

    /** One cluster's reason to reject the release, or the error that kept its freezes from being read. */
    private record Answer(String cluster, Optional<Message> freeze, Optional<KubeException> failure) {}

    /** Replaces a result of preflight that would lead to a change, such as a start, a supersede or a new namespace. */
    CompletableFuture<Result> after(Result result, IfBusyChoice choice) {
        CompletableFuture<Optional<Result>> obstacle = CompletableFuture.completedFuture(Optional.empty());
        if (result instanceof Result.Open open && !open.attached()) {
            FreezeReader reader = new FreezeReader(spec, process.strategy(spec), process.scheduler());
            obstacle = combine(open.contexts().values().stream()
                    .filter(context -> !context.alreadyReleased())
                    .map(context -> answer(context.name(), reader.read(context))));
        } else if (result instanceof Result.Missed
                || result instanceof Result.Busy && choice == IfBusyChoice.SUPERSEDE
                || result instanceof Result.Refused refused
                        && !refused.namespaces().isEmpty()) {
            obstacle = inAllClusters();
        }
        return obstacle.thenApply(found -> found.orElse(result));
    }

    /** Checks before the state of the clusters is known. The target of a rollback is then unknown too. */
    CompletableFuture<Optional<Result>> inAllClusters() {
        return combine(spec.inRemainingClusters().clusters().stream()
                .filter(name -> !spec.isRollback())
                .flatMap(name -> process.fleet().member(name).stream())
                .map(member -> answer(member.name(), new FreezeStore(member.cluster(), process.scheduler()).read())));
    }

    private CompletableFuture<Answer> answer(String cluster, CompletableFuture<FreezeCalendar> read) {
        return read.handle((calendar, failure) -> failure == null
                ? new Answer(cluster, calendar.blocks(spec, process.scheduler().now()), Optional.empty())
                : new Answer(
                        cluster, Optional.empty(), Optional.of(KubeCalls.cause(cluster, "read the freezes", failure))));
    }

    private CompletableFuture<Optional<Result>> combine(Stream<CompletableFuture<Answer>> answers) {
        return Futures.all(answers.toList()).thenApply(all -> {
            Map<String, Message> frozen = new LinkedHashMap<>();
            all.forEach(each -> each.freeze().ifPresent(reason -> frozen.put(each.cluster(), reason)));
            if (!frozen.isEmpty()) {
                return Optional.of(new Result.Refused(List.of(FreezeMessages.rejection(spec, frozen))));
            }
            List<Answer> failed =
                    all.stream().filter(each -> each.failure().isPresent()).toList();
            return failed.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Result.Unanswered(
                            failed.stream()
                                    .map(each -> each.failure().orElseThrow().message())
                                    .toList(),
                            failed.stream().map(Answer::cluster).toList(),
                            false));
        });
    }
}
