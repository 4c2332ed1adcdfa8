package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.Deployer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmHistory;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.ManifestSet;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Hashes;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.UnreachableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Turns a {@link ToolArgument} into a change. The step stores what identifies it, so that a restart needs no agent. */
record ToolChanges(StepEnvironment host, CanaryBatchArgs args, ToolArgument argument) {

    CompletableFuture<ReleaseSpec.Change> in(List<String> clusters) {
        return stored(
                        "request",
                        () -> CompletableFuture.completedFuture(host.ids().next(12)))
                .thenCompose(request -> {
                    if (argument.tool() instanceof DeployScripts scripts) {
                        // Without an image, nothing shows which version a script applies. Another run must then not
                        // resume it.
                        String identity = scripts.apply() + "\n" + scripts.workloads()
                                + (args.image().isEmpty() ? request : "");
                        return CompletableFuture.completedFuture(
                                change(Hashes.sha256(identity).substring(0, 16), request));
                    }
                    if (args.image().isEmpty() && !host.registries().all().isEmpty()) {
                        host.log(
                                "the chart's images are not pinned to digests. To pin the app's image, set 'image' and pass {tag} to the chart");
                    }
                    SortedMap<String, ReleaseSpec.Change> changes = new TreeMap<>();
                    Deployer deployer = host.deployer();
                    return Futures.inOrder(
                                    clusters, name -> stored("chart in " + name, () -> fingerprint(deployer, name))
                                            .thenAccept(hash -> changes.put(name, change(hash, request))))
                            .thenApply(done -> new ReleaseSpec.Change.PerCluster(changes));
                });
    }

    private ReleaseSpec.Change change(String fingerprint, String request) {
        return new ReleaseSpec.Change.Delegated(
                argument.tool(),
                fingerprint,
                request,
                args.image().map(image -> new ReleaseSpec.Change.Image(args.container(), image)),
                argument.acceptsSharedConfig(),
                argument.installs());
    }

    private CompletableFuture<String> stored(String name, Supplier<CompletableFuture<String>> compute) {
        return host.kept(name).map(CompletableFuture::completedFuture).orElseGet(() -> compute.get()
                .thenCompose(value -> host.keep(name, value).thenApply(done -> value)));
    }

    private CompletableFuture<String> fingerprint(Deployer deployer, String name) {
        Optional<Cluster> cluster = host.fleet()
                .member(name)
                .filter(member ->
                        member.allows(args.namespace()) && !args.without().contains(name))
                .map(FleetMember::cluster);
        if (cluster.isEmpty()) {
            // The release skips this cluster, or preflight rejects it.
            return CompletableFuture.completedFuture("");
        }
        HelmChart chart = (HelmChart) argument.tool();
        return new Retry(
                        host.scheduler(),
                        4,
                        Duration.ofSeconds(5),
                        cause -> cause instanceof KubeException kube && kube.passing())
                .call(() -> HelmHistory.read(cluster.get(), args.namespace(), chart.release()))
                // Helm renders nothing while a revision is pending. Preflight rejects that, unless this release
                // resumes.
                .thenCompose(history -> history.latest()
                        .filter(HelmHistory.Entry::isPending)
                        .map(entry -> CompletableFuture.completedFuture(entry.content()))
                        .orElseGet(
                                () -> history.render(deployer, name, args.namespace(), chart.in(name, args.image()))))
                .thenApply(rendered -> {
                    requireApp(rendered, chart);
                    return rendered.fingerprint(chart.imageKeys());
                })
                .exceptionally(failure -> {
                    String message = "cluster " + name + ": cannot release " + chart + ": " + Causes.describe(failure);
                    if (Causes.of(failure) instanceof KubeException cause) {
                        throw cause.passing()
                                ? new UnreachableException(message)
                                : new RefusedException(message + ". See examples/rbac/manifests.yaml"
                                        + (argument.installs()
                                                ? ", and create-namespaces.yaml if the namespace does not exist"
                                                : ""));
                    }
                    throw Causes.of(failure) instanceof DeployException
                            ? new RefusedException(message)
                            : new CompletionException(Causes.of(failure));
                });
    }

    private void requireApp(HelmRevision rendered, HelmChart chart) {
        List<String> names = new ManifestSet(chart.chart(), rendered.objects()).apps(args.namespace());
        if (!names.contains(args.appName().toString())) {
            throw DeployException.failed(
                    names.isEmpty()
                            ? "it has no Deployment, StatefulSet or DaemonSet in namespace " + args.namespace()
                            : "it has no " + args.workload().kind().title() + " named " + args.app()
                                    + ". Set 'app' to its main workload ("
                                    + String.join(", ", names) + "), and the key \"release\" of 'helm' to "
                                    + chart.release());
        }
    }
}
