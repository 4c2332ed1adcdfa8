package io.jenkins.plugins.greyrelease.step.release;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.manifest.ClusterPath;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.ManifestSource;
import io.jenkins.plugins.greyrelease.manifest.NewDeployment;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.Releases.IfBusy;
import io.jenkins.plugins.greyrelease.release.remote.PinnedDigests;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.MemberEnvironment;
import io.jenkins.plugins.greyrelease.step.RunReleases;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.TagResolver;
import io.jenkins.plugins.greyrelease.step.dump.DumpPreflight;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The validated arguments of a release step. {@link #spec} turns the request into a {@link ReleaseSpec} by reading the
 * files and resolving the clusters.
 */
public sealed interface ReleaseRequest {

    /**
     * Parses the arguments of {@code canaryBatch}, {@code blueGreen}, {@code releaseGroup} or {@code rollback}.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    static ReleaseRequest of(StepSpec step, Map<String, Object> given) {
        if (step.name().equals(CanaryBatchArgs.SPEC.name())) {
            String plan = String.valueOf(given.getOrDefault(CanaryBatchArgs.PLAN.name(), ""));
            return new Canary(CanaryBatchArgs.from(given), Optional.of(plan).filter(file -> !file.isBlank()));
        }
        if (step.name().equals(CanaryBatchArgs.BLUE_GREEN.name())) {
            return new Canary(CanaryBatchArgs.blueGreen(given), Optional.empty());
        }
        if (step.name().equals(ReleaseGroupArgs.SPEC.name())) {
            return new Group(ReleaseGroupArgs.from(given));
        }
        if (step.name().equals(RollbackArgs.SPEC.name())) {
            return new Rollback(RollbackArgs.from(given));
        }
        throw new IllegalArgumentException(step.name() + " is not a release step");
    }

    /** Whether the step releases a new version instead of rolling back. */
    static boolean isNew(StepSpec step) {
        return List.of(CanaryBatchArgs.SPEC.name(), CanaryBatchArgs.BLUE_GREEN.name(), ReleaseGroupArgs.SPEC.name())
                .contains(step.name());
    }

    String app();

    String namespace();

    /** Returns the arguments of each app that gets a new version; none for a rollback. */
    default List<CanaryBatchArgs> newVersions() {
        return List.of();
    }

    /** Whether to first roll back another release of the same app, if one is in progress. */
    boolean supersede();

    /** Whether to fail a check when one of its steps worsens the build result. */
    default boolean failOnUnstable() {
        return false;
    }

    /** The action if another release of the app is in progress. */
    default IfBusy ifBusy() {
        return supersede() ? IfBusy.SUPERSEDE : IfBusy.REFUSE;
    }

    /**
     * Reads the manifest and configuration, if any, selects the clusters, and resolves tags to digests.
     *
     * @return a future that fails with a {@code RefusedException} or {@link
     *     io.jenkins.plugins.greyrelease.plan.BadArgumentsException} listing all reasons
     */
    CompletableFuture<ReleaseSpec> spec(StepEnvironment host);

    /**
     * Prepares the release without starting it.
     *
     * @param hasBlock whether the step has a block to run after each batch
     * @return a future that fails in the same way as {@link #spec}
     */
    default CompletableFuture<ReleaseRun> run(StepEnvironment host, boolean hasBlock) {
        return spec(host).thenCombine(planned(host), (spec, saved) -> new ReleaseRun(host, spec, hasBlock, ifBusy())
                .asPlanned(saved)
                .failingOnUnstable(failOnUnstable()));
    }

    /** Reads the saved plan that the release must match, if a file was given. */
    default CompletableFuture<Optional<SavedRelease>> planned(StepEnvironment host) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * A {@code canaryBatch} or {@code blueGreen} request.
     *
     * @param plan the path of a saved plan that this release must match
     */
    record Canary(CanaryBatchArgs args, Optional<String> plan) implements ReleaseRequest {

        @Override
        public List<CanaryBatchArgs> newVersions() {
            return List.of(args);
        }

        @Override
        public CompletableFuture<Optional<SavedRelease>> planned(StepEnvironment host) {
            return plan.filter(file -> host.hasPlannedClusters())
                    .map(file -> host.readFile(file).thenApply(text -> Optional.of(SavedRelease.read(file, text))))
                    .orElseGet(() -> ReleaseRequest.super.planned(host));
        }

        @Override
        public String app() {
            return args.app();
        }

        @Override
        public String namespace() {
            return args.namespace();
        }

        @Override
        public boolean supersede() {
            return args.supersede();
        }

        @Override
        public boolean failOnUnstable() {
            return args.failOnUnstable();
        }

        @Override
        public CompletableFuture<ReleaseSpec> spec(StepEnvironment host) {
            if (args.tool().isPresent()) {
                return chosen(host.fleet(), args.clusters(), args.namespace(), args.appName())
                        .thenCompose(
                                names -> new ToolChanges(host, args, args.tool().get())
                                        .in(names)
                                        .thenApply(change -> args.spec(names, change)))
                        .thenCompose(requested -> TagResolver.resolved(host, requested));
            }
            if (args.manifests().isPresent()) {
                return apply(host, args.manifests().get());
            }
            if (args.manifest().isEmpty()) {
                return spec(host, args.image().map(image -> new Change.Image(args.container(), image)))
                        .thenCompose(requested -> TagResolver.resolved(host, requested));
            }
            String path = args.manifest().get();
            return ClusterPath.differsByCluster(path)
                    ? perCluster(host, name -> {
                        String file = ClusterPath.in(name, path);
                        return host.readManifest(file).thenApply(text -> parse(file, text));
                    })
                    : host.readManifest(path).thenCompose(text -> manifest(host, path, text));
        }

        private CompletableFuture<ReleaseSpec> apply(StepEnvironment host, ManifestsArgument manifests) {
            ManifestSource source = manifests.source();
            if (ClusterPath.differsByCluster(source.path())) {
                return perCluster(host, name -> manifests.read(host, args, source.in(name)));
            }
            return manifests
                    .read(host, args, source)
                    .thenCompose(change -> spec(host, Optional.of(change)))
                    .thenCompose(requested -> TagResolver.resolved(host, requested));
        }

        /** @param reader reads the change for the cluster with the given name */
        private CompletableFuture<ReleaseSpec> perCluster(
                StepEnvironment host, Function<String, CompletableFuture<Change>> reader) {
            SortedMap<String, Change> changes = new TreeMap<>();
            Function<String, CompletableFuture<Void>> read =
                    name -> reader.apply(name).thenAccept(change -> changes.put(name, change));
            return chosen(host.fleet(), args.clusters(), args.namespace(), args.appName())
                    .thenCompose(names -> Futures.inOrder(names, read).thenApply(done -> names))
                    .thenCompose(names -> spec(
                            host,
                            Optional.of(new Change.PerCluster(changes)),
                            () -> CompletableFuture.completedFuture(names)))
                    .thenCompose(requested -> TagResolver.resolved(host, requested));
        }

        private Change.Manifest parse(String path, String text) {
            return new Change.Manifest(
                    path,
                    NewDeployment.read(
                            path, text, args.namespace(), args.workload().kind(), args.app()),
                    readLegacy(text),
                    NewDeployment.others(
                            path, text, args.namespace(), args.workload().kind(), args.app()));
        }

        /** Earlier plugin versions released only Deployments. */
        private Optional<Deployment> readLegacy(String text) {
            return args.workload().kind().updatesInPlace()
                    ? Optional.empty()
                    : NewDeployment.readLegacy(text, args.namespace(), args.app());
        }

        /**
         * @param code the new image or manifest, or empty if the release changes only the configuration or applies only
         *     a patch
         */
        private CompletableFuture<ReleaseSpec> spec(StepEnvironment host, Optional<Change> code) {
            return spec(host, code, () -> chosen(host.fleet(), args.clusters(), args.namespace(), args.appName()));
        }

        private CompletableFuture<ReleaseSpec> spec(
                StepEnvironment host, Optional<Change> code, Supplier<CompletableFuture<List<String>>> clusters) {
            return config(host)
                    .thenApply(config -> config.<Change>map(files -> new Change.Configured(code, files))
                            .or(() -> code))
                    .thenCompose(rest -> patched(host, rest))
                    .thenCompose(change -> clusters.get().thenApply(names -> args.spec(names, change)))
                    .thenCompose(requested -> args.config()
                            .map(config -> new ConfigSelection(host, config, requested).select())
                            .orElseGet(() -> CompletableFuture.completedFuture(requested)))
                    .thenCompose(spec -> SpreadCheck.of(host, spec))
                    .thenCompose(spec -> DumpPreflight.of(host, spec));
        }

        private CompletableFuture<Change> patched(StepEnvironment host, Optional<Change> rest) {
            return args.patch()
                    .map(patch ->
                            patch.read(host, args.clusters()).<Change>thenApply(read -> new Change.Patched(rest, read)))
                    .orElseGet(() -> CompletableFuture.completedFuture(rest.orElseThrow()));
        }

        private CompletableFuture<Optional<Configuration>> config(StepEnvironment host) {
            return args.config()
                    .map(wanted -> host.readConfig(wanted.from())
                            .thenApply(files -> Optional.of(new Configuration(wanted.from(), files, wanted.target()))))
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
        }

        private CompletableFuture<ReleaseSpec> manifest(StepEnvironment host, String path, String text) {
            Optional<Deployment> before = readLegacy(text);
            Change.Manifest now;
            try {
                now = before.filter(read -> host.hasEarlierManifest())
                        .map(read -> new Change.Manifest(path, read, before))
                        .orElseGet(() -> parse(path, text));
            } catch (ManifestException rejection) {
                return before.map(read -> resumeIfInProgress(host, path, read, rejection))
                        .orElseThrow(() -> rejection);
            }
            return spec(host, Optional.of(now)).thenCompose(requested -> TagResolver.resolved(host, requested));
        }

        /**
         * Handles a manifest that this plugin version rejects but an earlier version accepted. If a release with this
         * manifest is already in progress, that release is resumed. Otherwise the manifest is rejected.
         */
        private CompletableFuture<ReleaseSpec> resumeIfInProgress(
                StepEnvironment host, String path, Deployment before, ManifestException rejection) {
            return spec(host, Optional.of(new Change.Manifest(path, before, Optional.of(before))))
                    .thenCompose(requested -> PinnedDigests.inProgress(host.fleet(), requested))
                    .thenApply(found -> {
                        ReleaseSpec started = found.orElseThrow(() -> rejection);
                        host.log(
                                "resuming a release that was started by an earlier plugin version. The current plugin version rejects the manifest of this release. Correct the manifest before the next release: "
                                        + rejection.getMessage());
                        return started;
                    });
        }
    }

    /** A {@code releaseGroup} request. */
    record Group(ReleaseGroupArgs args) implements ReleaseRequest {

        @Override
        public String app() {
            return args.name();
        }

        @Override
        public String namespace() {
            return args.namespace();
        }

        @Override
        public boolean supersede() {
            return false;
        }

        @Override
        public boolean failOnUnstable() {
            return args.failOnUnstable();
        }

        @Override
        public List<CanaryBatchArgs> newVersions() {
            return args.members();
        }

        /** Every member must exist in all clusters that run any member. Preflight rejects the group otherwise. */
        @Override
        public CompletableFuture<ReleaseSpec> spec(StepEnvironment host) {
            return Futures.all(args.members().stream()
                            .map(each -> chosen(host.fleet(), args.clusters(), namespace(), each.appName()))
                            .toList())
                    .thenApply(found ->
                            found.stream().flatMap(List::stream).distinct().toList())
                    .thenCompose(clusters -> {
                        List<ReleaseSpec> members = new ArrayList<>();
                        return Futures.inOrder(args.members(), each -> new Canary(
                                                each.in(args.layout(), clusters), Optional.empty())
                                        .spec(new MemberEnvironment(host, each.app()))
                                        .thenAccept(members::add))
                                .thenApply(done -> ReleaseSpec.group(args.layout(), clusters, members));
                    });
        }
    }

    /** A {@code rollback} request. */
    record Rollback(RollbackArgs args) implements ReleaseRequest {

        @Override
        public CompletableFuture<ReleaseRun> run(StepEnvironment host, boolean hasBlock) {
            if (args.to().isEmpty()) {
                RunReleases run = host.runReleases(namespace(), app());
                if (args.release().isPresent() || run.ownOnly()) {
                    return new GroupUndo(host, args, run.started()).run().thenCompose(group -> group.map(
                                    CompletableFuture::completedFuture)
                            .orElseGet(() -> new ReleaseUndo(host, args, run.started()).run()));
                }
            }
            return ReleaseRequest.super.run(host, hasBlock);
        }

        @Override
        public String app() {
            return args.app();
        }

        @Override
        public String namespace() {
            return args.namespace();
        }

        @Override
        public boolean supersede() {
            return args.supersede();
        }

        @Override
        public CompletableFuture<ReleaseSpec> spec(StepEnvironment host) {
            return chosen(host.fleet(), args.clusters(), args.namespace(), args.appName())
                    .thenApply(args::spec);
        }
    }

    /** Returns the requested clusters or, if none are requested, all clusters that run the app. */
    private static CompletableFuture<List<String>> chosen(
            Fleet fleet, List<String> wanted, String namespace, AppName app) {
        return ClusterChoice.running(fleet, wanted, namespace, app)
                .thenApply(members -> members.stream().map(FleetMember::name).toList());
    }
}
