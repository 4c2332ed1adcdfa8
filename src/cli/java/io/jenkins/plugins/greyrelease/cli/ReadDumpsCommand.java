package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.dump.DumpDownload;
import io.jenkins.plugins.greyrelease.cli.dump.DumpFile;
import io.jenkins.plugins.greyrelease.cli.dump.DumpPod;
import io.jenkins.plugins.greyrelease.cli.dump.DumpSearch;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.state.AppActionLog;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import io.jenkins.plugins.greyrelease.runtime.Message;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.StepOutcome.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The subcommands of {@code grey dumps} that run commands in pods. They record the access in the history. */
abstract class ReadDumpsCommand extends ChangeCommand {
    @Mixin
    private AppArgument app;

    @Option(names = "--pod", paramLabel = "NAME", description = "Reads only this pod (default: all pods of the app).")
    private String pod;

    /** The failures, by the operation that has failed. */
    final Map<String, Throwable> failures = new LinkedHashMap<>();

    /** Returns the text for the app's history. */
    abstract Message action(int pods);

    /** Prints or downloads the files, and returns their JSON. */
    abstract List<Map<String, Object>> handle(List<DumpFile> files) throws InterruptedException;

    @Override
    public Integer call() throws IOException {
        DumpSearch search = new DumpSearch(app.key());
        try (LiveSession session = LiveSession.open(clusters, err())) {
            List<DumpPod> pods = pods(session, search);
            List<DumpFile> files = List.of();
            if (session.isDryRun()) {
                pods.forEach(each -> out().println("would read the dumps of " + each.describe()));
            } else {
                files = search.files(
                        pods,
                        count -> new AppActionLog.Entry(session.scheduler().now(), session.by(), action(count)));
            }
            failures.putAll(search.failures());
            if (failures.isEmpty() && pods.isEmpty()) {
                out().println("no running pod of " + app.qualifiedName() + " saves dumps. To add the hook, run: grey"
                        + " dumps enable " + app.qualifiedName());
            } else if (failures.isEmpty() && files.isEmpty() && !session.isDryRun()) {
                out().println("no dumps in " + CountText.of(pods.size(), "pod"));
            }
            return end(files.isEmpty() ? List.of() : handle(files));
        } catch (InterruptedException e) {
            return ExitCodes.ABORTED;
        }
    }

    private List<DumpPod> pods(LiveSession session, DumpSearch search) throws InterruptedException {
        List<FleetMember> members = SimilarApp.await(
                session, app.key(), ClusterChoice.running(session.fleet(), List.of(), app.namespace(), app.name()));
        List<DumpPod> pods = search
                .pods(ClusterChoice.allowing(members, app.namespace()).stream()
                        .map(FleetMember::cluster)
                        .toList())
                .stream()
                .filter(each -> pod == null || each.name().equals(pod))
                .toList();
        if (pod != null && pods.isEmpty() && search.failures().isEmpty()) {
            throw new RefusedException(app.qualifiedName() + " has no pod " + pod + " that saves dumps. To see all"
                    + " dumps, run: grey dumps list " + app.qualifiedName());
        }
        return pods;
    }

    private int end(List<Map<String, Object>> dumps) {
        List<String> errors = failures.entrySet().stream()
                .map(each -> "cannot " + each.getKey() + ": " + Causes.describe(each.getValue()))
                .toList();
        out().flush();
        errors.forEach(error -> err().println("grey: " + error));
        output.setResult(new LinkedHashMap<>(Map.of("dumps", dumps, "errors", errors)));
        if (failures.isEmpty()) {
            return ExitCodes.OK;
        }
        return Status.of(failures.values(), Status.FAILURE) == Status.OPEN ? ExitCodes.OPEN : ExitCodes.FAILED;
    }

    static Map<String, Object> json(DumpFile file) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cluster", file.pod().cluster().name());
        json.put("pod", file.pod().name());
        json.put("file", file.name());
        json.put("bytes", file.bytes());
        return json;
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = {
                "Lists the dumps in the pods of an app, in all clusters. Exits with code 1 if a pod cannot be read, and"
                        + " 3 if a cluster is unreachable.",
                "",
                "  grey dumps list shop/cart"
            })
    static final class ListDumps extends ReadDumpsCommand {
        @Override
        Message action(int pods) {
            return Message.of("deed.dumps-listed", "dumps listed in {0} {1}", pods, pods == 1 ? "pod" : "pods");
        }

        @Override
        List<Map<String, Object>> handle(List<DumpFile> files) {
            List<List<String>> rows = new ArrayList<>(List.of(List.of("CLUSTER", "POD", "FILE", "BYTES")));
            List<Map<String, Object>> dumps =
                    files.stream().map(ReadDumpsCommand::json).toList();
            dumps.forEach(
                    each -> rows.add(each.values().stream().map(String::valueOf).toList()));
            out().print(TextTables.aligned(rows));
            return dumps;
        }
    }

    @Command(
            name = "download",
            mixinStandardHelpOptions = true,
            description = {
                "Downloads the dumps of an app to PATH/CLUSTER/POD, and verifies their checksums. Never replaces a file.",
                "",
                "  grey dumps download shop/cart --dir dumps"
            })
    static final class Download extends ReadDumpsCommand {
        @Option(names = "--dir", paramLabel = "PATH", description = "Directory for the dumps (default: dumps).")
        private Path directory = Path.of("dumps");

        @Override
        public Integer call() throws IOException {
            if (Files.exists(directory) && !Files.isDirectory(directory)) {
                throw usageError("--dir: " + directory + " is not a directory");
            }
            return super.call();
        }

        @Override
        Message action(int pods) {
            return Message.of(
                    "deed.dumps-downloaded", "download of dumps started in {0} {1}", pods, pods == 1 ? "pod" : "pods");
        }

        @Override
        List<Map<String, Object>> handle(List<DumpFile> files) throws InterruptedException {
            List<Map<String, Object>> saved = new ArrayList<>();
            for (DumpFile file : files) {
                try {
                    boolean isNew = DumpDownload.save(file, directory);
                    Path target = DumpDownload.target(file, directory);
                    out().println((isNew ? "downloaded " : "already have ") + target);
                    out().flush();
                    Map<String, Object> json = json(file);
                    json.put("path", target.toString());
                    saved.add(json);
                } catch (IOException | CompletionException e) {
                    failures.put("download " + file.describe(), Causes.of(e));
                }
            }
            return saved;
        }
    }
}
