package io.jenkins.plugins.greyrelease.step.capacity;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.jenkins.plugins.greyrelease.capacity.AppAdvice;
import io.jenkins.plugins.greyrelease.capacity.CapacityReport;
import io.jenkins.plugins.greyrelease.capacity.CapacityTable;
import io.jenkins.plugins.greyrelease.capacity.ContainerAdvice;
import io.jenkins.plugins.greyrelease.capacity.RequestPatch;
import io.jenkins.plugins.greyrelease.capacity.Week;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.UnreachableException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The patch that {@code capacityAdvice} releases with {@code apply}. */
public final class AdvisedPatch {
    /** In {@code canaryBatch(patch: [capacityAdvice: …])}, with the arguments of the step. */
    public static final String KEY = "capacityAdvice";

    private static final String KEPT = "advised";

    private AdvisedPatch() {}

    /**
     * Asks clusters and Prometheus what the app should request. A step that runs again after a restart gets what was
     * found before: the same must be released.
     *
     * @return as JSON; fails with a {@link RefusedException} if nothing is to be released, or too little is known
     */
    public static CompletableFuture<String> of(StepEnvironment host, CapacityAdviceArgs args) {
        return host.kept(KEPT).map(CompletableFuture::completedFuture).orElseGet(() -> advised(host, args)
                .thenCompose(patch -> host.keep(KEPT, patch).thenApply(done -> patch)));
    }

    private static CompletableFuture<String> advised(StepEnvironment host, CapacityAdviceArgs args) {
        String app = args.app().orElseThrow();
        return ClusterChoice.running(host.fleet(), args.clusters(), args.namespace(), app)
                .thenCompose(members -> CapacityAdviceRun.survey(host, args, status -> {})
                        .of(members, Week.until(host.scheduler().now()), args.zone()))
                .thenApply(report -> patch(host, report, args.namespace() + "/" + app));
    }

    private static String patch(StepEnvironment host, CapacityReport report, String app) {
        if (!report.missing().isEmpty()) {
            StringBuilder why = new StringBuilder("nobody knows what " + app + " needs in all its clusters");
            report.missing()
                    .forEach((cluster, words) ->
                            why.append("\n").append(cluster).append(": ").append(words));
            throw new UnreachableException(why.toString());
        }
        AppAdvice advice = report.apps().stream()
                .filter(each -> each.app().words().equals(app))
                .findFirst()
                .orElseThrow(() -> new RefusedException("there is no Deployment " + app + " in the clusters"));
        if (advice.containers().isEmpty()) {
            throw new RefusedException("no advice for " + app + ": " + String.join("; ", advice.remarks()));
        }
        if (!advice.changes()) {
            throw new RefusedException("what " + app + " requests fits what it used; there is nothing to release");
        }
        if (!advice.scaledBy().isEmpty()) {
            throw new RefusedException("the autoscaler of " + app + " goes by percent of the requested "
                    + String.join(" and ", advice.scaledBy())
                    + ": another request would change how much each pod has to"
                    + " do. Give the autoscaler an amount for each pod instead, such as hpaPolicy(cpu: '300m')");
        }
        advice.containers().stream()
                .filter(each -> each.uneven()
                        && (each.limits().cpu() > 0 || each.limits().memory() > 0))
                .map(ContainerAdvice::name)
                .findFirst()
                .ifPresent(name -> {
                    throw new RefusedException(name + " needs a higher limit, and its limits differ between clusters;"
                            + " release 'patch' in each cluster with canaryBatch");
                });
        CapacityTable.changes(List.of(advice)).forEach(host::log);
        try {
            return ManifestJson.MAPPER.writeValueAsString(RequestPatch.of(advice));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("plain values could not be written as JSON", e);
        }
    }
}
