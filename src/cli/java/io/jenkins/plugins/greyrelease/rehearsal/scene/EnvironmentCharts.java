package io.jenkins.plugins.greyrelease.rehearsal.scene;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.deploy.ChartObjects;
import io.jenkins.plugins.greyrelease.deploy.ChartRenderer;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.LocalPrograms;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.pipeline.spi.StepContext;
import io.jenkins.plugins.greyrelease.pipeline.spi.Workspace;
import io.jenkins.plugins.greyrelease.pipeline.spi.WrittenFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Renders the chart of a rehearsed {@code testEnvironment} step. */
public final class EnvironmentCharts {

    private EnvironmentCharts() {}

    /**
     * Blocks until Helm has ended. Helm runs with the environment of this process, because a rehearsed Jenkinsfile must
     * not be able to choose the program.
     *
     * @param assumed is called if a generated app stands in for a chart that only a real run can render
     */
    public static List<HasMetadata> render(
            StepContext context,
            HelmChart chart,
            String namespace,
            KubernetesVersion version,
            Consumer<String> assumed) {
        Workspace workspace = context.build().workspace();
        Optional<Path> local = workspace.onDisk(context.path(chart.chart())).filter(Files::exists);
        Map<String, String> files = new LinkedHashMap<>();
        chart.values().forEach(name -> new WrittenFile(context, name)
                .read()
                .ifPresent(text -> files.put(files.size() + ".yaml", text)));
        if (local.isEmpty()
                || !chart.repo().isEmpty()
                || files.size() < chart.values().size()) {
            return generated(chart, namespace, "it or a values file is not in the workspace", assumed);
        }
        new WrittenFile(context, chart.chart()).assumeUnchanged();
        HelmChart resolved = new HelmChart(
                chart.release(),
                local.get().toString(),
                "",
                "",
                files.keySet().stream().map(name -> Programs.FILES + "/" + name).toList(),
                chart.set(),
                chart.setString(),
                false,
                "",
                chart.timeout());
        Programs programs = new LocalPrograms(Path.of(""), Map.of(), line -> {});
        Programs.Exit exit = programs.run(ChartRenderer.call(resolved, namespace, version, files))
                .join();
        return exit.code().orElse(0) == Programs.NOT_INSTALLED
                ? generated(chart, namespace, "helm is not installed", assumed)
                : ChartObjects.parse(ProgramDeployer.output(exit), namespace);
    }

    private static List<HasMetadata> generated(
            HelmChart chart, String namespace, String reason, Consumer<String> assumed) {
        assumed.accept(
                chart + " is not rendered, because " + reason + ". The rehearsal uses a generated workload instead");
        return new GeneratedApp(namespace, chart.release(), chart.release(), chart.release() + ":generated").objects();
    }
}
