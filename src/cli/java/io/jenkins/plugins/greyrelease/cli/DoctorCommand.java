package io.jenkins.plugins.greyrelease.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.cli.live.ModesAdvice;
import io.jenkins.plugins.greyrelease.cli.option.CompletionCandidates;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.Cluster;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.RbacPermission;
import io.jenkins.plugins.greyrelease.kube.Role;
import io.jenkins.plugins.greyrelease.kube.Selector;
import io.jenkins.plugins.greyrelease.kube.client.ClusterCheck;
import io.jenkins.plugins.greyrelease.kube.client.KubernetesFleet;
import io.jenkins.plugins.greyrelease.kube.fleet.ClusterSpec;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.LiveScheduler;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grey doctor}: checks connectivity and permissions in each cluster. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = {
            "Checks every cluster: connectivity, version, clock, support for watches, and RBAC permissions. For each missing permission, shows why it is needed and which manifest"
                    + " grants it. Also lists Deployments whose volume file modes were corrupted by an earlier release of the app, and shows a command that fixes the modes. Changes nothing.",
            "",
            "Supports Kubernetes 1.23 to 1.36, and lists what works differently in each cluster's version.",
            "",
            "  grey doctor --fleet fleet.yaml",
            "  grey doctor --context gd9-a,gd9-b -n shop,web",
            "",
            "Exits with code 1 if a check fails or a permission is" + " missing, and 3 if a cluster is unreachable."
        })
final class DoctorCommand extends FleetCommand {

    @Option(
            names = {"-n", "--namespace"},
            split = ",",
            paramLabel = "NAMESPACE",
            description = "Namespaces in which to check permissions (default: the namespaces that the"
                    + " fleet lists for each cluster, or all namespaces if it lists none).")
    private List<String> namespaces = List.of();

    @Option(
            names = "--step",
            split = ",",
            completionCandidates = CompletionCandidates.ClusterSteps.class,
            paramLabel = "STEP",
            description = "Pipeline steps that you intend to run (default: canaryBatch)."
                    + " A missing permission counts as a failure only if one of these steps needs it.")
    private List<String> steps = List.of("canaryBatch");

    /** The findings for {@code -o json}, by cluster. */
    private final Map<String, ObjectNode> findings = new LinkedHashMap<>();

    @Override
    public Integer call() throws IOException {
        checkSteps();
        FleetSpec fleet = clusters.spec();
        int code = ExitCodes.OK;
        try (LiveScheduler live = new LiveScheduler(2, failure -> CommandFailures.report(failure, err(), true));
                KubernetesFleet client = clusters.open(fleet, live)) {
            Map<String, CompletableFuture<ClusterCheck>> all = new LinkedHashMap<>();
            Map<String, CompletableFuture<List<String>>> modes = new LinkedHashMap<>();
            for (ClusterSpec each : fleet.clusters()) {
                List<String> where = namespaces.isEmpty() ? each.namespaces() : namespaces;
                CompletableFuture<ClusterCheck> checkup =
                        ClusterCheck.of(client, each.name(), where, roles(each), live);
                all.put(each.name(), checkup);
                Cluster cluster =
                        client.fleet().member(each.name()).orElseThrow().cluster();
                modes.put(
                        each.name(),
                        checkup.thenCompose(ok -> ModesAdvice.of(cluster, each, where))
                                .thenCombine(emptyNamespaces(cluster), (first, second) -> Stream.concat(
                                                first.stream(), second.stream())
                                        .toList()));
            }
            for (Map.Entry<String, CompletableFuture<ClusterCheck>> each : all.entrySet()) {
                code = Math.max(code, report(each.getKey(), each.getValue()));
                if (!each.getValue().isCompletedExceptionally()) {
                    modes.get(each.getKey()).join().forEach(remark -> note(each.getKey(), remark));
                }
                out().flush();
            }
        }
        output.setResult(Map.of("clusters", List.copyOf(findings.values())));
        return code;
    }

    /** The role for test environments is too powerful to recommend for a cluster that does not allow them. */
    private List<Role> roles(ClusterSpec cluster) {
        boolean needsEnvironments = cluster.testEnvironments().isPresent()
                || steps.stream().anyMatch(Role.TEST_ENVIRONMENTS.steps()::contains);
        return Role.ALL.stream()
                .filter(role -> needsEnvironments || !role.equals(Role.TEST_ENVIRONMENTS))
                .toList();
    }

    private void note(String cluster, String text) {
        out().println("        note: " + text);
        findings.get(cluster).withArrayProperty("notes").add(text);
    }

    /**
     * Returns a note for each namespace that has no Deployments. The name of such a namespace might be misspelled, and
     * the permission checks would not detect that.
     */
    private CompletableFuture<List<String>> emptyNamespaces(Cluster cluster) {
        return Futures.all(namespaces.stream()
                        .map(namespace -> cluster.list(Kind.DEPLOYMENT, namespace, Selector.EVERYTHING)
                                // Ignore failures here, because the cluster check already reports a missing permission
                                // or an unreachable cluster.
                                .handle((found, failure) ->
                                        failure == null && found.items().isEmpty()
                                                ? List.of("namespace " + namespace
                                                        + " has no Deployments. Check the namespace name")
                                                : List.<String>of()))
                        .toList())
                .thenApply(notes -> notes.stream().flatMap(List::stream).toList());
    }

    private void checkSteps() {
        List<String> known =
                Role.ALL.stream().flatMap(role -> role.steps().stream()).toList();
        List<String> wrong = steps.stream()
                .filter(step -> !known.contains(step))
                .map(step -> "--step: '" + step + "' is not a step that accesses clusters"
                        + NameSuggestions.hint(step, known))
                .toList();
        if (!wrong.isEmpty()) {
            throw usageError(String.join("\n", wrong) + ". Valid steps: " + String.join(", ", known));
        }
    }

    /** Prints the findings for a cluster and returns its exit code. */
    private int report(String cluster, CompletableFuture<ClusterCheck> found) {
        ObjectNode json = Json.createObjectNode().put("cluster", cluster).put("ok", false);
        findings.put(cluster, json);
        ClusterCheck checkup;
        try {
            checkup = found.join();
        } catch (CompletionException e) {
            if (!(Causes.of(e) instanceof KubeException cause)) {
                throw e;
            }

            out().println("not ok  " + cause.cluster() + ": " + cause.words());
            json.put("error", cause.words());
            return cause.status() == 0 || cause.unreachable() ? ExitCodes.OPEN : ExitCodes.FAILED;
        }
        boolean ok =
                checkup.problems().isEmpty() && checkup.lacks().stream().noneMatch(lacks -> isWanted(lacks.role()));
        out().println((ok ? "ok      " : "not ok  ") + cluster + ": Kubernetes "
                + checkup.server().version()
                + checkup.user().map(user -> ", user " + user).orElse("")
                + (checkup.namespaces().isEmpty()
                        ? ", all namespaces"
                        : ", namespaces " + String.join(", ", checkup.namespaces())));
        checkup.problems().forEach(problem -> out().println("        " + problem));
        describe(checkup, json.put("ok", ok));
        checkup.remarks().forEach(remark -> note(cluster, remark));
        checkup.server().limits().forEach(limit -> note(cluster, limit));
        checkup.lacks().forEach(lacks -> printMissingPermissions(checkup, lacks));
        return ok ? ExitCodes.OK : ExitCodes.FAILED;
    }

    private void describe(ClusterCheck checkup, ObjectNode json) {
        json.put("version", String.valueOf(checkup.server().version()))
                .put("user", checkup.user().orElse(""));
        checkup.namespaces().forEach(json.putArray("namespaces")::add);
        checkup.problems().forEach(json.putArray("problems")::add);
        json.putArray("notes");
        ArrayNode missing = json.putArray("missing");
        for (ClusterCheck.MissingPermissions lacks : checkup.lacks()) {
            ObjectNode role =
                    missing.addObject().put("role", lacks.role().name()).put("required", isWanted(lacks.role()));
            lacks.lacks().stream().map(RbacPermission.Missing::describe).forEach(role.putArray("permissions")::add);
        }
    }

    private void printMissingPermissions(ClusterCheck checkup, ClusterCheck.MissingPermissions lacks) {
        String what = String.join(", ", lacks.role().steps());
        if (!isWanted(lacks.role())) {
            out().println("        note: permissions are missing for " + what + ". To grant them, " + lacks.remedy());
            return;
        }
        lacks.lacks().stream().map(RbacPermission.Missing::describe).forEach(message -> out().println(
                        "        " + message));
        out().println("        to allow " + what + ", " + lacks.remedy()
                + checkup.user().map(user -> " to " + user).orElse(""));
    }

    private boolean isWanted(Role role) {
        return role.steps().stream().anyMatch(steps::contains);
    }
}
