package io.jenkins.plugins.greyrelease.step.failover;

import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Obtains confirmation that unreachable clusters are shut down. */
@FunctionalInterface
public interface SiteOffQuestion {
    /** The key under which the step stores the clusters that were confirmed as shut down. */
    String KEPT = "off";

    /** See {@link io.jenkins.plugins.greyrelease.failover.FailoverHooks#areOff}. */
    CompletableFuture<String> areOff(List<String> silent, String question);

    /**
     * Requests confirmation like {@code manualApproval}. An approval is stored, so it is not requested again after a
     * restart.
     */
    static SiteOffQuestion ofPeople(StepEnvironment host) {
        return (silent, question) -> {
            String names = String.join(",", silent);
            if (host.kept(KEPT).filter(names::equals).isPresent()) {
                return CompletableFuture.completedFuture("");
            }
            CompletableFuture<String> answer = new CompletableFuture<>();
            var asked = host.ask(question);
            answer.whenComplete((said, none) -> asked.cancel(false));
            asked.whenComplete((said, broken) -> {
                if (broken != null) {
                    answer.completeExceptionally(broken);
                } else if (said.status() == Status.SUCCESS) {
                    host.keep(KEPT, names).whenComplete((kept, lost) -> answer.complete(""));
                } else {
                    answer.complete(said.message());
                }
            });
            return answer;
        };
    }
}
