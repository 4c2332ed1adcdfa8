package io.jenkins.plugins.greyrelease.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.TaskOptions;
import io.jenkins.plugins.greyrelease.disruption.IsolatedPod;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.overview.FleetResponses;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.step.pod.IsolatePodArgs;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code grey isolate}: takes a pod out of service for analysis, or lists isolated pods. */
@Command(
        name = "isolate",
        mixinStandardHelpOptions = true,
        description = {
            "Removes a pod from its ReplicaSet and its Services, so that you"
                    + " can debug it. The ReplicaSet creates a replacement pod.",
            "",
            "  grey isolate shop/cart --pod worst          isolate the pod with the most restarts",
            "  grey isolate --list                         list all isolated pods"
        })
final class IsolateCommand extends ChangeCommand {
    private static final DateTimeFormatter DATE_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

    @Mixin
    private AppArgument app;

    private final TaskOptions options = new TaskOptions(IsolatePodArgs.SPEC, Set.of("app", "namespace", "clusters"));

    @Option(
            names = "--list",
            description = "Lists the isolated pods in all clusters and changes"
                    + " nothing. Add an app or -n to list only its pods.")
    private boolean list;

    /** Called by picocli with this command's specification. */
    @Spec
    void setOptions(CommandSpec own) {
        options.addTo(own);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, Object> given = options.given();
        if (list != given.isEmpty()) {
            throw usageError("specify either --app NAMESPACE/NAME with --pod NAME|worst, or --list");
        }
        if (list) {
            try (LiveSession session = LiveSession.open(clusters, err())) {
                return list(session);
            }
        }
        given.put("app", app.argument());
        given.put("namespace", app.namespace());
        IsolatePodArgs args = IsolatePodArgs.from(given);
        return run(args);
    }

    private int list(LiveSession session) throws InterruptedException {
        FleetResponses<List<IsolatedPod>> results =
                LiveSession.await(IsolatedPod.in(session.fleet(app.listedNamespace())));
        List<IsolatedPod> pods = results.answers().values().stream()
                .flatMap(List::stream)
                .filter(each -> !app.given()
                        || each.app().equals(app.name()) && each.namespace().equals(app.namespace()))
                .toList();
        if (pods.isEmpty() && results.errors().isEmpty()) {
            SimilarApp.requireKnown(session, app);
        }
        output.setResult(new TreeMap<>(
                Map.of("pods", pods.stream().map(IsolateCommand::json).toList(), "silent", silent(results.errors()))));
        List<List<String>> rows = pods.stream().map(IsolateCommand::row).toList();
        out().print(TextTables.fitted(rows, Consoles.size().columns(), "      "));
        if (pods.isEmpty()) {
            out().println("no isolated pods found" + (results.errors().isEmpty() ? "" : " in the reachable clusters"));
        }
        return reportMissing(results.errors());
    }

    private static List<String> row(IsolatedPod pod) {
        String end = pod.until().map(DATE_TIME::format).orElse("");
        return List.of(
                pod.cluster(),
                pod.namespace() + "/" + (pod.app().isEmpty() ? "?" : pod.app()),
                pod.name(),
                pod.isOver() ? "ended" : end.isEmpty() ? "no time limit" : "until " + end,
                pod.since().map(at -> "isolated " + DATE_TIME.format(at)).orElse("isolated")
                        + (pod.by().isEmpty() ? "" : " by " + pod.by()));
    }

    private static ObjectNode json(IsolatedPod pod) {
        return Json.createObjectNode()
                .put("cluster", pod.cluster())
                .put("namespace", pod.namespace())
                .put("app", pod.app())
                .put("pod", pod.name())
                .put("by", pod.by())
                .put("since", pod.since().map(Instant::toString).orElse(null))
                .put("until", pod.until().map(Instant::toString).orElse(null))
                .put("ended", pod.isOver());
    }
}
