package io.jenkins.plugins.greyrelease.step.release;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.manifest.ConfigFiles;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.release.Configuration;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Change;
import io.jenkins.plugins.greyrelease.release.remote.PinnedDigests;
import io.jenkins.plugins.greyrelease.release.template.ConfigReferences;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which files of a configuration directory go into the ConfigMap, and logs their names.
 *
 * <p>Files with local secrets, and files created by an operating system or editor, are excluded unless the user lists
 * them explicitly. The selection is part of the plan hash, so it must never change while a release is in progress.
 */
final class ConfigSelection {
    private static final Pattern LOCAL_FILE = Pattern.compile(
            "\\.env(\\..+|rc)?|\\.DS_Store|\\._.+|Thumbs\\.db|desktop\\.ini|\\..+\\.sw[op]", Pattern.CASE_INSENSITIVE);
    /**
     * The key under which the names of the excluded files are stored, so that the selection survives a restart of
     * Jenkins.
     */
    private static final String EXCLUDED = "excluded configuration files";

    private final StepEnvironment host;
    private final ConfigArgument argument;
    private final ReleaseSpec withAllFiles;
    private final Configuration config;

    /** @param withAllFiles a release whose configuration has every file of the directory */
    ConfigSelection(StepEnvironment host, ConfigArgument argument, ReleaseSpec withAllFiles) {
        this.host = host;
        this.argument = argument;
        this.withAllFiles = withAllFiles;
        this.config = withAllFiles.change().config().orElseThrow();
    }

    /**
     * Returns a {@link ReleaseSpec} whose configuration contains only the selected files. Fails with a
     * {@link RefusedException} if all files are excluded.
     */
    CompletableFuture<ReleaseSpec> select() {
        List<String> missing = argument.include().stream()
                .filter(file -> !config.files().has(file))
                .toList();
        if (!missing.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new RefusedException("config: these files are listed in \"include\" but do not exist in "
                            + config.from() + ": " + String.join(", ", missing)));
        }
        List<String> local = config.files().names().stream()
                .filter(file -> LOCAL_FILE.matcher(file).matches() && !argument.names(file))
                .toList();
        if (local.isEmpty()) {
            return CompletableFuture.completedFuture(without(local));
        }
        return excluded(local).thenCompose(files -> host.keep(EXCLUDED, String.join(" ", files))
                .thenApply(kept -> without(files)));
    }

    private CompletableFuture<List<String>> excluded(List<String> local) {
        Optional<String> stored = host.kept(EXCLUDED);
        if (stored.isPresent()) {
            List<String> names = List.of(stored.get().split(" "));
            return CompletableFuture.completedFuture(
                    local.stream().filter(names::contains).toList());
        }
        // Earlier plugin versions did not exclude any files. If one of those versions started the release, the release
        // must continue with all files.
        if (host.hasStartedRelease()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return PinnedDigests.inProgress(host.fleet(), withAllFiles)
                .thenCombine(readByName(), (started, needed) -> local.stream()
                        .filter(file -> started.isEmpty() && !needed.contains(file))
                        .toList());
    }

    /**
     * Returns the configuration files whose names appear in the new manifest. If there is no manifest, the current
     * workloads in all clusters are searched instead.
     */
    private CompletableFuture<Set<String>> readByName() {
        List<HasMetadata> manifests = withAllFiles.clusters().stream()
                .flatMap(cluster -> withAllFiles.change().in(cluster).code().stream())
                .flatMap(code -> code instanceof Change.Manifest each ? Stream.of(each.workload()) : Stream.empty())
                .toList();
        if (!manifests.isEmpty()) {
            return CompletableFuture.completedFuture(readByName(manifests.stream()));
        }
        return Futures.all(withAllFiles.clusters().stream()
                        .flatMap(name -> host.fleet().member(name).stream())
                        .filter(member -> member.allows(withAllFiles.namespace()))
                        .map(member -> member.cluster()
                                .get(withAllFiles.kind(), withAllFiles.namespace(), withAllFiles.app())
                                // Ignore a failure here. Preflight reads the Deployment again and reports the error, as
                                // well as any missing file.
                                .handle((deployment, failure) -> Optional.ofNullable(deployment)))
                        .toList())
                .thenApply(all -> readByName(all.stream().flatMap(Optional::stream)));
    }

    private Set<String> readByName(Stream<HasMetadata> workloads) {
        return workloads
                .flatMap(each ->
                        ConfigReferences.readByName(WorkloadFields.template(each), config, withAllFiles.app()).stream())
                .collect(Collectors.toSet());
    }

    private ReleaseSpec without(List<String> excluded) {
        ConfigFiles files = config.files().without(excluded);
        String names = String.join(", ", excluded);
        String remedy = "To include such a file, set 'config' to 'from=" + config.from() + "; include=NAME'";
        if (files.names().isEmpty()) {
            throw new RefusedException("config: " + config.from()
                    + " contains only local files that are excluded by default: " + names + ". " + remedy);
        }
        host.log("configuration files from " + config.from() + ": " + String.join(", ", files.names()));
        if (!excluded.isEmpty()) {
            host.log("WARNING: these local files are excluded from the configuration: " + names + ". " + remedy);
        }
        return withAllFiles.with(
                replaced(withAllFiles.change(), new Configuration(config.from(), files, config.place())));
    }

    private static Change replaced(Change change, Configuration selected) {
        return change instanceof Change.Patched patched
                ? new Change.Patched(patched.rest().map(rest -> replaced(rest, selected)), patched.template())
                : new Change.Configured(change.code(), selected);
    }
}
