package io.jenkins.plugins.greyrelease.step.dump;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.PodCommand;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import io.jenkins.plugins.greyrelease.manifest.TemplatePatch;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpEdit;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpHook;
import io.jenkins.plugins.greyrelease.manifest.dump.DumpVolume;
import io.jenkins.plugins.greyrelease.release.PodImages;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.pod.ExecPods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Checks in one running pod of each cluster that the hook can work there. Kubernetes does not validate the command of a
 * hook, so an image without a shell would lose its own hook unnoticed.
 */
public final class DumpPreflight {
    private static final List<String> PROGRAMS = List.of("sleep", "date", "cat", "rm", "wc");
    private static final String JCMD = "jcmd";
    private static final String PRINT_MISSING = "for p; do command -v \"$p\" >/dev/null || echo \"$p\"; done";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_OUTPUT = 4096;

    /** Matches the errors of runc and crun for a missing program. */
    private static final Pattern NO_SHELL = Pattern.compile("executable file .*not found");

    private final StepEnvironment host;
    private final ReleaseSpec spec;
    private final DumpEdit.Add edit;

    /** Whether a cluster has a release in progress. Such a release must be able to resume. */
    private volatile boolean isReleasing;

    private DumpPreflight(StepEnvironment host, ReleaseSpec spec, DumpEdit.Add edit) {
        this.host = host;
        this.spec = spec;
        this.edit = edit;
    }

    /**
     * Returns {@code spec} if the check passes or if the release adds no dump hook. Otherwise fails with a {@link
     * RefusedException}.
     */
    public static CompletableFuture<ReleaseSpec> of(StepEnvironment host, ReleaseSpec spec) {
        if (!(spec.change().patch().flatMap(TemplatePatch::edit).orElse(null) instanceof DumpEdit.Add edit)
                || host.hasStartedRelease()) {
            return CompletableFuture.completedFuture(spec);
        }
        DumpPreflight check = new DumpPreflight(host, spec, edit);
        return Futures.all(spec.clusters().stream()
                        .flatMap(name -> host.fleet().member(name).stream())
                        .filter(member -> member.allows(spec.namespace()))
                        .map(member -> check.problem(member.cluster()))
                        .toList())
                .thenApply(found -> {
                    List<String> problems =
                            found.stream().flatMap(Optional::stream).toList();
                    if (!problems.isEmpty() && !check.isReleasing) {
                        throw new RefusedException(String.join("\n", problems));
                    }
                    return spec;
                });
    }

    private CompletableFuture<Optional<String>> problem(Cluster cluster) {
        return cluster.get(Kind.DEPLOYMENT, spec.namespace(), spec.app())
                .thenCompose(app -> ExecPods.of(cluster, app).thenCompose(pods -> problem(cluster, app, pods)))
                .exceptionally(failure -> {
                    // The preflight of the release reports a template that does not allow the hook.
                    return Causes.of(failure) instanceof ManifestException
                            ? Optional.empty()
                            : unchecked(cluster, Causes.describe(failure));
                })
                .thenApply(problem -> problem.map(text -> "cluster " + cluster.name() + ": " + text));
    }

    private CompletableFuture<Optional<String>> problem(Cluster cluster, Deployment app, List<Pod> pods) {
        if (!Workloads.label(app, ReleaseLabels.RELEASE).isEmpty()) {
            isReleasing = true;
        }
        String main = PodImages.mainContainerFirst(spec.app(), app.getSpec().getTemplate())
                .get(0)
                .getName();
        PodTemplateSpec hooked = edit.applied(main, app.getSpec().getTemplate());
        Container container = edit.target(main, hooked);
        if (DumpHook.ownHook(container).filter(hook -> hook.getSleep() != null).isPresent()) {
            warn(
                    cluster,
                    "the sleep action of container " + container.getName() + " becomes a sleep command. If a"
                            + " manifest or chart sets that action, remove the dump hook before you release it again");
        }
        Optional<Pod> pod = pods.stream()
                .filter(each -> ExecPods.runs(each, container.getName()))
                .findFirst();
        if (pod.isEmpty()) {
            return CompletableFuture.completedFuture(unchecked(cluster, "the container is not running in any pod"));
        }
        Optional<String> storage =
                DumpVolume.storageProblem(hooked.getSpec(), pod.get().getSpec());
        if (storage.isPresent()) {
            return CompletableFuture.completedFuture(storage);
        }
        return host.isDryRun()
                ? CompletableFuture.completedFuture(unchecked(cluster, "a dry run runs no commands in pods"))
                : imageProblem(cluster, pod.get(), container);
    }

    private CompletableFuture<Optional<String>> imageProblem(Cluster cluster, Pod pod, Container container) {
        List<String> clients = edit.check(container).clients();
        List<String> words = new ArrayList<>(List.of("sh", "-c", PRINT_MISSING, "sh", JCMD));
        words.addAll(PROGRAMS);
        words.addAll(clients);
        String name = container.getName();
        PodCommand command =
                new PodCommand(spec.namespace(), pod.getMetadata().getName(), name, words, MAX_OUTPUT, TIMEOUT);
        return cluster.exec(command).handle((result, failure) -> {
            if (failure != null && !NO_SHELL.matcher(Causes.describe(failure)).find()) {
                return unchecked(cluster, Causes.describe(failure));
            }
            List<String> missing = failure == null ? result.output().lines().toList() : List.of();
            List<String> needed = failure != null || result.exitCode() != 0
                    ? List.of("sh")
                    : PROGRAMS.stream().filter(missing::contains).toList();
            if (!needed.isEmpty()) {
                return Optional.of("container " + name + " cannot run " + String.join(", ", needed)
                        + ", which the dump hook needs. Use an image that has a shell and the basic commands");
            }
            if (!clients.isEmpty() && missing.containsAll(clients)) {
                return Optional.of(
                        "container " + name + " has no program to repeat its liveness probe with. Add one of "
                                + String.join(", ", clients) + " to the image, or set 'healthCheck'");
            }
            if (edit.commands().dump().isEmpty() && missing.contains(JCMD)) {
                warn(
                        cluster,
                        "container " + name + " has no jcmd on its PATH. Without jcmd, a JVM prints its thread"
                                + " dump to the container's log. If the app is not a JVM, set 'command'");
            }
            return Optional.empty();
        });
    }

    private Optional<String> unchecked(Cluster cluster, String reason) {
        warn(
                cluster,
                "cannot check that the image of " + spec.app() + " has a shell: " + reason
                        + ". Without a shell, neither the dump nor an existing preStop hook would run");
        return Optional.empty();
    }

    private void warn(Cluster cluster, String text) {
        host.log("[" + cluster.name() + "] warning: " + text);
    }
}
