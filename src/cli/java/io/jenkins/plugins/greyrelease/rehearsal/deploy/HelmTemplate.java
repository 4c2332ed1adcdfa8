package io.jenkins.plugins.greyrelease.rehearsal.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jenkins.plugins.greyrelease.deploy.ChartObjects;
import io.jenkins.plugins.greyrelease.deploy.DeployException;
import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.deploy.HelmRevision;
import io.jenkins.plugins.greyrelease.deploy.LocalPrograms;
import io.jenkins.plugins.greyrelease.deploy.ProgramDeployer;
import io.jenkins.plugins.greyrelease.deploy.Programs;
import io.jenkins.plugins.greyrelease.kube.KubernetesVersion;
import io.jenkins.plugins.greyrelease.manifest.KnownKinds;
import io.jenkins.plugins.greyrelease.manifest.ObjectContent;
import io.jenkins.plugins.greyrelease.runtime.Json;
import io.jenkins.plugins.greyrelease.runtime.Redaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Renders charts with {@code helm template}, without access to any cluster. All methods block. */
public final class HelmTemplate {
    private static final String HOOK = "helm.sh/hook";
    /** The date always differs between these time zones, which reveals the values that contain the current time. */
    private static final List<String> ZONES = List.of("Etc/GMT+12", "Etc/GMT-14");

    private final Programs programs;
    private final Map<List<Object>, Programs.Exit> results = new HashMap<>();

    /** Uses the environment of this process, because a rehearsed Jenkinsfile must not be able to choose the program. */
    public HelmTemplate() {
        this(new LocalPrograms(Path.of(""), Map.of(), line -> {}));
    }

    HelmTemplate(Programs programs) {
        this.programs = programs;
    }

    /**
     * Renders a chart whose placeholders have been replaced.
     *
     * @param assumed receives each way in which the result can differ from that of a real run
     * @return empty if the chart cannot be rendered here, although a real run might succeed
     * @throws DeployException if the chart or its values are invalid
     */
    public Optional<HelmRevision> render(
            ToolStep step, HelmChart chart, KubernetesVersion version, Consumer<String> assumed) {
        Optional<Path> local =
                step.onDisk(chart.chart()).filter(path -> chart.repo().isEmpty());
        String location = local.map(Path::toString).orElse(chart.chart());
        Map<String, String> files = valuesFiles(step, chart, assumed);
        // The upgrade asks for the version that was rendered. The step's own version gives the same, cached, result.
        String wanted = ((HelmChart) step.tool()).version();
        Programs.Exit shown = run(
                List.of("show", "chart", location, "--version=" + wanted, "--repo=" + chart.repo()),
                Map.of(),
                ZONES.get(0));
        if (shown.code().orElse(0) == Programs.NOT_INSTALLED) {
            return notRendered(chart, "helm is not installed", assumed);
        }
        if (step.hasWrittenIn(chart.chart())) {
            return notRendered(
                    chart, "the pipeline writes files in it, and a rehearsal keeps such files in memory", assumed);
        }
        HelmChart resolved = new HelmChart(
                chart.release(),
                location,
                wanted,
                chart.repo(),
                files.keySet().stream().map(name -> Programs.FILES + "/" + name).toList(),
                chart.set(),
                chart.setString(),
                false,
                "",
                chart.timeout());
        try {
            String metadata = ProgramDeployer.output(shown);
            ObjectNode json = revision(
                    step.args().namespace(),
                    chart,
                    objects(resolved, files, step.args().namespace(), version, assumed));
            json.withObject("/chart/metadata")
                    .put("name", field(metadata, "name"))
                    .put("version", field(metadata, "version"));
            files.forEach(json.withObjectProperty("config")::put);
            return Optional.of(new HelmRevision(json));
        } catch (DeployException e) {
            boolean lacksChart = local.isEmpty()
                    && shown.code().orElse(1) != 0
                    && (!chart.chart().startsWith(".") || step.mayExist(chart.chart()));
            boolean lacksValues =
                    chart.reuseValues() || files.size() < chart.values().size();
            boolean lacksSubchart = step.followsCommand() && e.getMessage().contains("missing in charts/");
            if (lacksChart || lacksValues || lacksSubchart) {
                return notRendered(chart, e.getMessage(), assumed);
            }
            throw e;
        }
    }

    private static Optional<HelmRevision> notRendered(HelmChart chart, String reason, Consumer<String> assumed) {
        assumed.accept(chart + " is not rendered, because " + reason
                + ". The rehearsal releases a generated workload instead");
        return Optional.empty();
    }

    private static Map<String, String> valuesFiles(ToolStep step, HelmChart chart, Consumer<String> assumed) {
        Map<String, String> files = new LinkedHashMap<>();
        for (String name : chart.values()) {
            Optional<String> text = step.values(name);
            String missing = "values file '" + Redaction.withoutUserInfo(name) + "' does not exist in the workspace";
            if (text.isPresent()) {
                files.put(files.size() + "-" + name.replaceAll("[^\\w.-]", "_"), text.get());
            } else if (step.mayExist(name)) {
                assumed.accept(missing + ". The rehearsal continues without the file");
            } else {
                throw DeployException.failed(missing);
            }
        }
        if (chart.reuseValues()) {
            assumed.accept("reuseValues has no effect, because the values in the real clusters are unknown");
        }
        return files;
    }

    private static String field(String metadata, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + ": \"?([^\"\\s]+)").matcher(metadata);
        return line.find() ? line.group(1) : "";
    }

    private List<JsonNode> objects(
            HelmChart chart,
            Map<String, String> files,
            String namespace,
            KubernetesVersion version,
            Consumer<String> assumed) {
        List<String> arguments = new ArrayList<>(List.of("template"));
        arguments.addAll(chart.arguments());
        arguments.addAll(List.of(
                "--namespace=" + namespace,
                "--skip-tests",
                "--kube-version=" + (version.isInRange() ? version : KubernetesVersion.NEWEST) + ".0"));
        KnownKinds.stored()
                .forEach(kind -> arguments.add(
                        "--api-versions=" + kind.apiVersion() + "," + kind.apiVersion() + "/" + kind.kind()));
        List<JsonNode> renderings = ZONES.stream()
                .map(zone -> ChartObjects.parse(ProgramDeployer.output(run(arguments, files, zone)), namespace))
                .map(objects -> Json.<JsonNode>valueToTree(objects))
                .toList();
        List<JsonNode> objects = new ArrayList<>();
        for (JsonNode object : renderings.get(0)) {
            JsonNode fixed = RandomValues.fixed(object, renderings.get(1).path(objects.size()));
            if (!fixed.equals(object) && !isHook(fixed)) {
                assumed.accept("the values that the chart generates for " + ObjectContent.named(fixed)
                        + " stay the same in an upgrade");
            }
            objects.add(fixed);
        }
        return objects;
    }

    private static boolean isHook(JsonNode object) {
        return object.at("/metadata/annotations").has(HOOK);
    }

    /**
     * Returns the JSON of a {@link HelmRevision} with these objects and hooks, and a placeholder for the chart's name.
     */
    public static ObjectNode revision(String namespace, HelmChart chart, List<? extends JsonNode> objects) {
        ObjectNode json = Json.createObjectNode().put("namespace", namespace);
        json.withObject("/chart/metadata").put("name", chart.release()).put("version", "generated");
        chart.set().forEach(json.withObjectProperty("config")::put);
        chart.setString()
                .forEach((key, value) -> json.withObjectProperty("config").put(key.replace("\\", ""), value));
        StringBuilder manifest = new StringBuilder();
        for (JsonNode object : objects) {
            if (isHook(object)) {
                String events =
                        object.at("/metadata/annotations").path(HOOK).asText().strip();
                json.withArrayProperty("hooks")
                        .addObject()
                        .put("kind", object.path("kind").asText())
                        .put("name", ObjectContent.name(object))
                        .set("events", Json.valueToTree(events.split("\\s*,\\s*")));
            } else {
                manifest.append("---\n").append(object).append('\n');
            }
        }
        return json.put("manifest", manifest.toString());
    }

    private Programs.Exit run(List<String> arguments, Map<String, String> files, String zone) {
        // These commands need no cluster. As a precaution, Helm also gets no means to find one.
        Map<String, String> variables = Map.of(
                "KUBECONFIG",
                Programs.FILES + "/none",
                "HELM_KUBEAPISERVER",
                "",
                "KUBERNETES_SERVICE_HOST",
                "",
                "HELM_DRIVER",
                "",
                "HELM_DEBUG",
                "false",
                "TZ",
                zone);
        List<String> command =
                Stream.concat(Stream.of("helm"), arguments.stream()).toList();
        return results.computeIfAbsent(List.of(command, files, zone), key -> {
            Programs.Exit exit = programs.run(
                            new Programs.Call(command, false, variables, files, DeployTool.DEFAULT_TIMEOUT, () -> true))
                    .join();
            // The name of the temporary directory would make traces differ.
            return new Programs.Exit(exit.code(), exit.output(), exit.errors().replaceAll("\\S+/files/\\d+-", ""));
        });
    }
}
