package io.jenkins.plugins.greyrelease.deploy;

import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Runs the real {@code helm} program and real scripts. Thread-safe. */
public final class ProgramDeployer implements Deployer {

    /** Helm gets this much time after its own timeout, so that it can record the failure before it is killed. */
    private static final Duration HELM_GRACE = Duration.ofSeconds(15);

    private static final int MAX_QUOTED_CHARACTERS = 600;

    /** A shell reports a killed program with this exit code plus the number of the signal. */
    private static final int SIGNAL_BASE = 128;

    private static final Pattern UNKNOWN_KIND =
            Pattern.compile("no matches for kind \"(\\w+)\" in version \"([\\w./-]+)\"");

    /** A chart that only prints the UID of a Secret. Helm has no other command that reads an arbitrary object. */
    private static final Map<String, String> PROBE = Map.of(
            "Chart.yaml", "{apiVersion: v2, name: grey-release-probe, version: 1.0.0}\n",
            "templates/uid.yaml",
                    "# uid: {{ dig \"metadata\" \"uid\" \"none\" (lookup \"v1\" \"Secret\" .Release.Namespace .Values.name) }}\n");

    private final Programs programs;

    /** Scripts share one workspace, and renderings need much memory. Both therefore run one at a time. */
    private CompletableFuture<?> queue = CompletableFuture.completedFuture(null);

    public ProgramDeployer(Programs programs) {
        this.programs = programs;
    }

    @Override
    public CompletableFuture<HelmRevision> render(HelmTarget target, HelmChart chart) {
        return queued(() -> helm(target, upgrade(chart, "--dry-run=server", "--output=json"), () -> true))
                .thenApply(HelmRevision::parse);
    }

    @Override
    public CompletableFuture<Void> upgrade(
            HelmTarget target, HelmChart chart, String releaseId, BooleanSupplier isWanted) {
        List<String> arguments = upgrade(
                chart,
                "--labels=" + HelmHistory.RELEASE_LABEL + "=" + releaseId,
                "--description=" + HelmHistory.description(releaseId));
        return helm(target, arguments, isWanted).thenApply(notes -> null);
    }

    private static List<String> upgrade(HelmChart chart, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("upgrade", "--install"));
        arguments.addAll(chart.arguments());
        arguments.addAll(List.of(flags));
        if (chart.reuseValues()) {
            arguments.add("--reuse-values");
        }
        return arguments;
    }

    @Override
    public CompletableFuture<Void> rollback(
            HelmTarget target, int revision, boolean runsHooks, BooleanSupplier isWanted) {
        return helm(
                        target,
                        List.of("rollback", target.release(), Integer.toString(revision), "--no-hooks=" + !runsHooks),
                        isWanted)
                .thenApply(output -> null);
    }

    @Override
    public CompletableFuture<Void> script(
            String script, Map<String, String> variables, Duration timeout, BooleanSupplier isWanted) {
        return queued(() ->
                        programs.run(new Programs.Call(List.of(script), true, variables, Map.of(), timeout, isWanted)))
                .thenAccept(exit -> {
                    if (exit.code().isEmpty()) {
                        throw DeployException.failed("it did not finish within " + Durations.brief(timeout)
                                + ". The Deployments are paused while it runs, so a line that waits for the new pods, such as"
                                + " 'kubectl rollout status', never returns. Remove such lines, or raise the timeout");
                    }
                    if (exit.code().getAsInt() != 0) {
                        throw DeployException.failed(
                                "it exited with code " + exit.code().getAsInt() + ". Its output is in the log."
                                        + " If it calls 'kubectl rollout undo' or 'kubectl rollout restart', remove that line, because the Deployments are paused");
                    }
                });
    }

    private synchronized <T> CompletableFuture<T> queued(Supplier<CompletableFuture<T>> call) {
        // The caller of the previous command handles its failure.
        CompletableFuture<T> result = queue.handle((value, failure) -> call).thenCompose(Supplier::get);
        queue = result;
        return result;
    }

    private CompletableFuture<String> helm(HelmTarget target, List<String> arguments, BooleanSupplier isWanted) {
        return provenContext(target)
                .thenCompose(context -> run(target, context, arguments, Map.of(), isWanted))
                .thenApply(ProgramDeployer::output);
    }

    private CompletableFuture<String> provenContext(HelmTarget target) {
        String named = target.kubeContext().isEmpty() ? target.cluster() : target.kubeContext();
        return probe(target, named)
                .thenCompose(exit -> target.kubeContext().isEmpty()
                                && exit.errors().contains("context \"" + named + "\" does not exist")
                        ? probe(target, "").thenApply(current -> proven(target, "", current))
                        : CompletableFuture.completedFuture(proven(target, named, exit)))
                .exceptionally(failure -> {
                    // The probe changes nothing, so it does not matter whether it still runs.
                    throw DeployException.failed(Causes.describe(failure));
                });
    }

    private CompletableFuture<Programs.Exit> probe(HelmTarget target, String context) {
        String name = target.proof().map(HelmTarget.Proof::name).orElse("grey-release-probe");
        return run(
                target,
                context,
                List.of(
                        "template",
                        "grey-release-probe",
                        Programs.FILES,
                        "--dry-run=server",
                        "--set-string=name=" + name),
                PROBE,
                () -> true);
    }

    private static String proven(HelmTarget target, String context, Programs.Exit probe) {
        String output = output(probe);
        if (target.proof().filter(proof -> !output.contains(proof.uid())).isPresent()) {
            throw DeployException.failed((context.isEmpty() ? "the current context" : "context " + context)
                    + " of Helm's kubeconfig does not lead to cluster " + target.cluster()
                    + ". Give each context the name of its cluster, or set the key \"kubeContext\" of 'helm'");
        }
        return context;
    }

    private CompletableFuture<Programs.Exit> run(
            HelmTarget target,
            String context,
            List<String> arguments,
            Map<String, String> files,
            BooleanSupplier isWanted) {
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(arguments);
        command.addAll(List.of(
                "--namespace=" + target.namespace(),
                "--timeout=" + target.timeout().toSeconds() + "s"));
        if (!context.isEmpty()) {
            command.add("--kube-context=" + context);
        }
        return programs.run(new Programs.Call(
                command,
                false,
                Map.of("HELM_DEBUG", "false"),
                files,
                target.timeout().plus(HELM_GRACE),
                isWanted));
    }

    /** Returns the output of Helm, or throws a {@link DeployException} that describes its failure. */
    public static String output(Programs.Exit exit) {
        int code = exit.code()
                .orElseThrow(
                        () -> DeployException.failed(
                                "Helm did not finish in time. Check the chart's hooks, or raise the key \"timeout\" of 'helm'"));
        if (code == Programs.NOT_INSTALLED) {
            throw DeployException.failed(
                    "helm is not on the PATH of the machine that has the workspace. Install Helm 3.13 or later");
        }
        if (code > SIGNAL_BASE) {
            throw DeployException.failed("Helm was killed by signal " + (code - SIGNAL_BASE));
        }
        if (code != 0) {
            List<String> kinds = UNKNOWN_KIND
                    .matcher(exit.errors())
                    .results()
                    .map(match -> match.group(1) + " (" + match.group(2) + ")")
                    .distinct()
                    .toList();
            if (!kinds.isEmpty()) {
                throw DeployException.failed("the cluster does not serve " + String.join(", ", kinds)
                        + ". Check the API versions, or install the CustomResourceDefinitions first. Helm's dry run skips those in a chart's crds directory."
                        + " To install them, run 'helm show crds CHART | kubectl apply --server-side -f -'");
            }
            throw DeployException.failed("Helm exited with code " + code + ": " + error(exit.errors()));
        }
        return exit.output();
    }

    /** Leaves out warnings and quoted objects, because both can contain secret values. */
    private static String error(String errors) {
        String text = errors.replaceFirst("(?sm)\\A.*?^Error: ", "")
                .replaceAll("\\{\\\\*\".*}", "{…}")
                .replaceAll("\\s+", " ")
                .strip();
        String safe = Printable.line(Redaction.withoutUserInfo(text));
        return safe.length() > MAX_QUOTED_CHARACTERS ? safe.substring(0, MAX_QUOTED_CHARACTERS) + "…" : safe;
    }
}
