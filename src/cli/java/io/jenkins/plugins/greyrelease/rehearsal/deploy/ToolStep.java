package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.jenkins.plugins.greyrelease.deploy.DeployScripts;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.manifest.WorkloadFields;
import io.jenkins.plugins.greyrelease.pipeline.plugin.UnknownFiles;
import io.jenkins.plugins.greyrelease.pipeline.spi.CommandFiles;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import io.jenkins.plugins.greyrelease.plan.Problems;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.template.NewTemplate;
import io.jenkins.plugins.greyrelease.step.release.CanaryBatchArgs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A rehearsed step with {@code helm}, {@code deploy} or the commands of {@code gitops}.
 *
 * @param valuesFiles the text of the values files when the step started, by path in the workspace
 * @param followsCommand whether a command was skipped before the step. It could have created files or added
 *     repositories
 */
public record ToolStep(
        CanaryBatchArgs args,
        Workspace workspace,
        String directory,
        Map<String, String> valuesFiles,
        boolean followsCommand) {

    /** Returns empty if the step uses no deploy tool. */
    public static Optional<ToolStep> of(StepContext context, CanaryBatchArgs args) {
        return args.tool().map(argument -> {
            String directory = context.scope().directory();
            Map<String, String> texts = new TreeMap<>();
            if (argument.tool() instanceof HelmChart chart) {
                new WrittenFile(context, chart.chart()).assumeUnchanged();
                chart.values().stream()
                        .flatMap(pattern -> UnknownFiles.paths(context, pattern).stream())
                        .forEach(name -> new WrittenFile(context, name)
                                .read()
                                .ifPresent(text -> texts.put(context.path(name), text)));
            }
            return new ToolStep(
                    args,
                    context.build().workspace(),
                    directory,
                    texts,
                    CommandFiles.of(context).anyCommand());
        });
    }

    public DeployTool tool() {
        return args.tool().orElseThrow().tool();
    }

    /** Returns the other Deployments that the scripts change. */
    public List<String> workloads() {
        return tool() instanceof DeployScripts scripts ? scripts.workloads() : List.of();
    }

    /** Returns the app's pod template with a new image, or unchanged if the container for that image is ambiguous. */
    public PodTemplateSpec withImage(HasMetadata app, String image) {
        return NewTemplate.of(new ReleaseSpec.Change.Image(args.container(), image), app, List.of(), new Problems())
                .orElse(WorkloadFields.template(app));
    }

    Optional<String> values(String name) {
        return Optional.ofNullable(valuesFiles.get(path(name))).or(() -> workspace.read(path(name)));
    }

    Optional<Path> onDisk(String name) {
        return workspace.onDisk(path(name)).filter(Files::exists);
    }

    /** Whether the pipeline has written files of the chart, other than the step's values files. */
    boolean hasWrittenIn(String chart) {
        String prefix = path(chart).isEmpty() ? "" : path(chart) + "/";
        return workspace.written().keySet().stream()
                .anyMatch(file -> file.startsWith(prefix) && !valuesFiles.containsKey(file));
    }

    /** Whether a file that the workspace lacks can exist in a real run, such as a credentials file or a URL. */
    boolean mayExist(String name) {
        return followsCommand || !workspace.isWhole() || !name.matches("[\\w.][\\w./-]*");
    }

    private String path(String name) {
        return workspace.locate(directory, name);
    }
}
