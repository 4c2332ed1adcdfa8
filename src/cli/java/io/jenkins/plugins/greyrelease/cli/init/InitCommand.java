package io.jenkins.plugins.greyrelease.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.CompletionCandidates;
import io.jenkins.plugins.greyrelease.cli.option.DryRunOption;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.deploy.LocalPrograms;
import io.jenkins.plugins.greyrelease.kube.client.Kubeconfigs;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetReader;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grey init}: writes the configuration for a repository. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = {
            "Writes a fleet file, a Jenkinsfile, an RBAC manifest and Configuration as Code for this repository. Finds the"
                    + " repository's Helm chart, kustomization or manifests, and uses the current context of your kubeconfig."
                    + " Never overwrites a file, and never contacts a cluster.",
            "",
            "  grey init",
            "  grey init --from deploy/overlays/test --context gd9-a,gd9-b",
            "  grey init shop/cart --image shop/cart:2.0"
        })
public final class InitCommand extends BaseCommand {
    private static final Pattern RELEASE_STEP = Pattern.compile("\\b(canaryBatch|blueGreen|releaseGroup)\\b");

    @Parameters(
            arity = "0..1",
            paramLabel = "[NAMESPACE/]APP",
            description = "The workload to release (default: the main workload in the repository).")
    private String app = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "Namespace of the app (default: that of the manifest, or else of the context).")
    private String namespace = "";

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "The chart, kustomization or directory of manifests to use, if the repository has several.")
    private Path from;

    @Option(
            names = "--image",
            paramLabel = "IMAGE",
            description = "The image that the Jenkinsfile releases by default (default: the image in the repository).")
    private String image = "";

    @Option(
            names = "--context",
            split = ",",
            completionCandidates = CompletionCandidates.Contexts.class,
            paramLabel = "[NAME=]CONTEXT",
            description = "Kubeconfig contexts to use as clusters (default: the current context).")
    private List<String> contexts = List.of();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Path to the kubeconfig file (default: $$KUBECONFIG, or ~/.kube/config).")
    private Path kubeconfig;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Root of the repository (default: the current directory).")
    private Path directory = Path.of(".");

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private OutputOption output;

    private final List<String> notes = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        validate();
        Path root = directory.toRealPath();
        String pipeline =
                Files.isRegularFile(root.resolve("Jenkinsfile")) ? TextFiles.read(root.resolve("Jenkinsfile")) : "";
        Repository repository = Repository.read(root, notes::add);
        // Rancher Fleet also uses the name fleet.yaml.
        String fleetFile = Optional.ofNullable(repository.files().get("fleet.yaml"))
                .filter(file -> !Pattern.compile("(?m)^\\W*clusters\\W*:")
                        .matcher(file.text())
                        .find())
                .map(foreign -> "grey-fleet.yaml")
                .orElse("fleet.yaml");
        String jenkinsfile =
                pipeline.isEmpty() || RELEASE_STEP.matcher(pipeline).find() ? "Jenkinsfile" : "grey.Jenkinsfile";
        Targets targets = targets(root.resolve(fleetFile));
        ReleaseStep step = step(repository, pipeline);
        String chosen = Stream.of(namespace, step.app().namespace(), targets.namespace())
                .filter(NamePatterns.LABEL.asMatchPredicate())
                .findFirst()
                .orElse("default");
        InitFiles texts = new InitFiles(step, chosen, targets);
        Map<String, String> files = new LinkedHashMap<>();
        files.put(fleetFile, texts.fleet());
        files.put(jenkinsfile, texts.jenkinsfile());
        files.put(InitFiles.RBAC, texts.rbac());
        files.put(InitFiles.JENKINS, texts.jenkins());
        if (!step.commitScript().isEmpty()) {
            files.put(InitFiles.COMMIT_SCRIPT, step.commitScript());
        }

        out().println("App:      " + chosen + "/" + step.app().app());
        out().println("Clusters: "
                + targets.clusters().stream().map(Targets.Target::name).collect(Collectors.joining(", ")));
        out().println();
        List<String> created = write(root, files);
        output.setResult(
                new TreeMap<>(Map.of("app", chosen + "/" + step.app().app(), "files", created, "notes", notes)));
        notes.forEach(note -> out().println("note: " + note));
        String arguments = jenkinsfile + (fleetFile.equals("fleet.yaml") ? "" : " --fleet " + fleetFile);
        out().println();
        out().println("Rehearse on simulated clusters:  grey rehearse " + arguments);
        out().println("Release to the real clusters:    grey run " + arguments);
        return ExitCodes.OK;
    }

    private void validate() {
        if (!app.isEmpty() && !NamePatterns.APP.matcher(app).matches()) {
            throw usageError("'" + app + "' " + NamePatterns.APP_ALLOWED);
        }
        if (app.contains("/")) {
            String prefix = app.substring(0, app.indexOf('/'));
            if (!namespace.isEmpty() && !namespace.equals(prefix)) {
                throw usageError("'" + app + "' and --namespace " + namespace
                        + " name different namespaces. Remove one of them");
            }
            namespace = prefix;
            app = app.substring(prefix.length() + 1);
        }
        if (!namespace.isEmpty() && !NamePatterns.LABEL.matcher(namespace).matches()) {
            throw usageError("--namespace: '" + namespace + "' " + NamePatterns.LABEL_ALLOWED);
        }
        if (!image.isEmpty() && !NamePatterns.IMAGE.matcher(image).matches()) {
            throw usageError("--image: '" + image + "' " + NamePatterns.IMAGE_ALLOWED);
        }
        if (!Files.isDirectory(directory)) {
            throw usageError("--directory: " + directory + " is not a directory");
        }
        if (kubeconfig != null && !Files.exists(kubeconfig)) {
            throw usageError("--kubeconfig: " + kubeconfig + " does not exist");
        }
    }

    private Targets targets(Path fleetFile) throws IOException {
        Kubeconfigs kubeconfigs = FleetOptions.kubeconfigs(kubeconfig);
        if (Files.exists(fleetFile) && !contexts.isEmpty()) {
            throw usageError("--context cannot be used, because " + fleetFile
                    + " already defines the clusters. Edit that file, or delete it");
        }
        try {
            return Files.exists(fleetFile)
                    ? Targets.of(FleetReader.read(fleetFile.toString(), TextFiles.read(fleetFile)), kubeconfigs)
                    : Targets.of(kubeconfigs, contexts, notes::add);
        } catch (IllegalStateException e) {
            throw usageError("cannot read the clusters from the kubeconfig: " + e.getMessage());
        }
    }

    private ReleaseStep step(Repository repository, String pipeline) {
        String project = Targets.toName(repository.root().toFile().getName());
        List<Source> all = Source.all(repository, pipeline);
        SourceObjects objects =
                new SourceObjects(repository, new LocalPrograms(repository.root(), Map.of(), line -> {}), notes::add);
        for (Source source : selected(repository, all)) {
            boolean isChart = source.tool() == Source.Tool.HELM;
            String name = isChart ? ReleaseStep.helmRelease(repository, source) : project;
            List<JsonNode> found = objects.of(source, name);
            List<Workload> workloads = isChart && found.isEmpty()
                    ? List.of(Workload.guessed(
                            app.isEmpty() ? name : app,
                            source.document(repository, "values.yaml").path("image")))
                    : Workload.all(found, app.isEmpty() ? name : app);
            if (!workloads.isEmpty()
                    && NamePatterns.NAME.matcher(workloads.get(0).name()).matches()
                    && (app.isEmpty() || workloads.get(0).name().equals(app))) {
                out().println("Source:   " + source);
                noteAlternatives(
                        all.stream()
                                .filter(each -> from == null && !each.equals(source))
                                .map(Source::directory)
                                .toList(),
                        "the repository also deploys from %s. To use one of those, start with --from DIR");
                noteAlternatives(
                        workloads.stream()
                                .skip(1)
                                .filter(any -> app.isEmpty())
                                .map(Workload::name)
                                .toList(),
                        "the release also includes %s. To make one of those the main app, start with 'grey init NAME'");
                return ReleaseStep.of(repository, source, workloads, image(workloads.get(0), isChart), notes::add);
            }
        }
        if (from != null || !all.isEmpty() && image.isEmpty()) {
            throw usageError("found no " + (app.isEmpty() ? "workload with a valid name" : "workload '" + app + "'")
                    + " in "
                    + selected(repository, all).stream().map(Source::toString).collect(Collectors.joining(", "))
                    + ". To release only the image of a deployed app, run: grey init NAMESPACE/APP --image IMAGE");
        }
        out().println("Source:   none, so the release changes only the image of the deployed app");
        Workload deployed = new Workload(Workload.DEPLOYMENT, app.isEmpty() ? project : app, "", "", false);
        if (app.isEmpty() || image.isEmpty()) {
            notes.add("the app and its image are guessed. Check both in the Jenkinsfile");
        }
        return ReleaseStep.ofImage(deployed, image.isEmpty() ? deployed.name() + ":1.0" : image);
    }

    private List<Source> selected(Repository repository, List<Source> all) {
        if (from == null) {
            return all;
        }
        String wanted = Source.normalized(
                repository.root().relativize(repository.root().resolve(from).normalize()));
        List<Source> selected =
                all.stream().filter(each -> each.directory().equals(wanted)).toList();
        if (selected.isEmpty()) {
            throw usageError("--from: " + from
                    + " is not a chart, a kustomization or a directory of manifests in this repository"
                    + (all.isEmpty()
                            ? ""
                            : ". Found: " + all.stream().map(Source::directory).collect(Collectors.joining(", "))));
        }
        return selected;
    }

    private void noteAlternatives(List<String> names, String format) {
        int shown = 5;
        if (!names.isEmpty()) {
            notes.add(format.formatted(names.stream().limit(shown).collect(Collectors.joining(", "))
                    + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "")));
        }
    }

    /** Returns an empty string if the repository has only a placeholder for the image. */
    private String image(Workload workload, boolean isChart) {
        if (!image.isEmpty() || NamePatterns.IMAGE.matcher(workload.image()).matches()) {
            return image.isEmpty() ? workload.image() : image;
        }
        if (!isChart) {
            notes.add("the image of " + workload.name()
                    + " is a placeholder. Add the command that fills it in to the Jenkinsfile, before canaryBatch");
        }
        return "";
    }

    /** Returns the files that did not exist. */
    private List<String> write(Path root, Map<String, String> files) throws IOException {
        List<String> created = new ArrayList<>();
        Path own = root.resolve(InitFiles.DIRECTORY);
        if (Files.exists(own, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(own, LinkOption.NOFOLLOW_LINKS)) {
            throw usageError(own + " is not a directory. Rename it, and run the command again");
        }
        for (Map.Entry<String, String> each : files.entrySet()) {
            Path file = root.resolve(each.getKey());
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                out().println("kept     " + each.getKey() + ", which already exists");
                continue;
            }
            created.add(each.getKey());
            if (dryRun.isSet()) {
                out().println("would create " + each.getKey() + ":");
                out().println(each.getValue().indent(4));
            } else {
                Files.createDirectories(own);
                Files.writeString(file, each.getValue(), StandardOpenOption.CREATE_NEW);
                out().println("created  " + each.getKey());
            }
        }
        return created;
    }
}
