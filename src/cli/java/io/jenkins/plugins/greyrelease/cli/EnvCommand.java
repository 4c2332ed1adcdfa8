package io.jenkins.plugins.greyrelease.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.KubeException;
import io.jenkins.plugins.greyrelease.kube.KubeException.Reason;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.overview.FleetResponses;
import io.jenkins.plugins.greyrelease.runtime.Futures;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.runtime.Retry;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.environment.Environment;
import io.jenkins.plugins.greyrelease.step.environment.Environments;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grey env}: lists and deletes test environments. */
@Command(
        name = "env",
        mixinStandardHelpOptions = true,
        description = "Lists and deletes the namespaces that testEnvironment has created.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {EnvCommand.ListEnvironments.class, EnvCommand.DeleteEnvironments.class})
final class EnvCommand extends CommandWithSubcommands {
    /** Queries the selected clusters that allow test environments. */
    private static FleetResponses<List<Environment>> query(
            LiveSession session, Function<Environments, CompletableFuture<List<Environment>>> query)
            throws InterruptedException {
        List<FleetMember> marked = session.fleet().members().stream()
                .filter(each -> Environments.in(each).isPresent())
                .toList();
        if (marked.isEmpty()) {
            throw new RefusedException(
                    "no selected cluster allows test environments. Add 'testEnvironments' to a cluster in the fleet file");
        }
        return LiveSession.await(FleetResponses.all(
                new Fleet(marked), member -> query.apply(Environments.in(member).orElseThrow())));
    }

    private static <T> List<T> each(
            FleetResponses<List<Environment>> results, BiFunction<String, Environment, T> convert) {
        return results.answers().entrySet().stream()
                .flatMap(cluster -> cluster.getValue().stream().map(each -> convert.apply(cluster.getKey(), each)))
                .toList();
    }

    private static Map<String, Object> json(FleetResponses<List<Environment>> results) {
        List<ObjectNode> environments = each(results, (cluster, each) -> Json.createObjectNode()
                .put("cluster", cluster)
                .put("namespace", each.name())
                .put("base", each.owner().base())
                .put("job", each.owner().job())
                .put("branch", each.owner().branch())
                .put("by", each.by())
                .put("state", each.state())
                .put("expires", each.expires().map(Instant::toString).orElse(null)));
        return new TreeMap<>(Map.of("environments", environments, "silent", FleetCommand.silent(results.errors())));
    }

    /** The option that limits a command to the environments of one base. */
    static final class BaseOption {

        @Option(
                names = {"-n", "--namespace"},
                paramLabel = "NAME",
                description = "Includes only the environments that are based on this namespace.")
        private String base;

        List<Environment> filter(List<Environment> all) {
            return all.stream()
                    .filter(each -> base == null || each.owner().base().equals(base))
                    .toList();
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the test environments, with their branches and expiry times.")
    static final class ListEnvironments extends FleetCommand {

        @Mixin
        private BaseOption base;

        @Override
        public Integer call() throws IOException, InterruptedException {
            try (LiveSession session = LiveSession.open(clusters, err())) {
                FleetResponses<List<Environment>> results =
                        query(session, cluster -> cluster.list().thenApply(base::filter));
                output.setResult(json(results));
                List<List<String>> rows = each(results, ListEnvironments::row);
                out().print(TextTables.fitted(rows, Consoles.size().columns(), "      "));
                if (rows.isEmpty()) {
                    out().println("no test environments found"
                            + (results.errors().isEmpty() ? "" : " in the reachable clusters"));
                }
                return reportMissing(results.errors());
            }
        }

        private static List<String> row(String cluster, Environment each) {
            return List.of(
                    cluster,
                    each.name(),
                    "from " + each.owner().base(),
                    each.state(),
                    each.expires().map(time -> "expires " + time).orElse("no expiry"),
                    Printable.line((each.owner().branch() + " by " + each.by()).strip()));
        }
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = {
                "Deletes a test environment, even if a build is using it. Never deletes any other namespace.",
                "",
                "  grey env delete env-feature-a-3f2a90b1c7    delete one environment",
                "  grey env delete --expired                   delete all that have expired"
            })
    static final class DeleteEnvironments extends ChangeCommand {

        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                description = "Namespace of the environment, as 'grey env list' shows it.")
        private String name;

        @Option(names = "--expired", description = "Deletes the environments that have expired by the cluster's clock.")
        private boolean expired;

        @Mixin
        private BaseOption base;

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (expired == (name != null)) {
                throw usageError("specify either the name of an environment or --expired");
            }
            try (LiveSession session = LiveSession.open(clusters, err())) {
                // A build that renews its environment causes a conflict.
                Retry retry = new Retry(
                        session.scheduler(),
                        3,
                        Duration.ZERO,
                        cause -> cause instanceof KubeException kube && kube.reason() == Reason.CONFLICT);
                FleetResponses<List<Environment>> results =
                        query(session, cluster -> retry.call(() -> delete(cluster)));
                output.setResult(json(results));
                return report(results);
            }
        }

        private CompletableFuture<List<Environment>> delete(Environments cluster) {
            return (expired ? cluster.expired() : cluster.list())
                    .thenApply(all -> base.filter(all).stream()
                            .filter(each -> expired || each.name().equals(name))
                            .toList())
                    .thenCompose(chosen -> {
                        if (dryRun.isSet()) {
                            return CompletableFuture.completedFuture(chosen);
                        }
                        return expired
                                ? cluster.deleteUnchanged(chosen)
                                : Futures.inOrder(chosen, cluster::delete).thenApply(done -> chosen);
                    });
        }

        private int report(FleetResponses<List<Environment>> results) {
            List<String> lines = each(
                    results,
                    (cluster, each) ->
                            (dryRun.isSet() ? "would delete " : "deleted ") + each.name() + " in " + cluster);
            lines.forEach(out()::println);
            if (!results.errors().isEmpty()) {
                results.errors().values().forEach(error -> err().println("grey: " + error));
                err().println("grey: environments can remain in "
                        + String.join(", ", results.errors().keySet()) + ". Fix the cause and run the command again");
                return ExitCodes.OPEN;
            }
            if (lines.isEmpty() && !expired) {
                err().println("grey: no selected cluster has a test environment named '" + name
                        + "'. Check the name with 'grey env list'");
                return ExitCodes.BAD_INPUT;
            }
            if (lines.isEmpty()) {
                out().println("no test environment has expired");
            }
            return ExitCodes.OK;
        }
    }
}
