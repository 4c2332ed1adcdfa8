package io.jenkins.plugins.greyrelease.step.environment;

import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Records an environment in the history of each changed app of the base. */
final class EnvironmentHistory {

    /** The number of such entries that an app keeps, so that branches cannot displace the rest of its history. */
    static final int MAX_ENTRIES = 10;

    private EnvironmentHistory() {}

    /** A failure is only logged, because the environment works without the record. */
    static CompletableFuture<Void> record(
            StepEnvironment host, Cluster cluster, BaseNamespace base, EnvironmentPlan plan) {
        AppActionLog.Entry entry = new AppActionLog.Entry(
                host.scheduler().now(),
                host.byUser(),
                Message.of(
                        "deed.test-environment", "a changed version runs in test environment {0}", plan.namespace()));
        List<String> apps = plan.changed().stream()
                .filter(base.objects()::containsKey)
                .map(each -> ObjectContent.name(base.objects().get(each)))
                .toList();
        return Futures.inOrder(apps, app -> AppActionLog.addLimited(cluster, base.name(), app, entry, MAX_ENTRIES)
                .exceptionally(failure -> {
                    host.log("[" + cluster.name() + "] failed to record the environment in the history of " + app + ": "
                            + Causes.describe(failure));
                    return null;
                }));
    }
}
