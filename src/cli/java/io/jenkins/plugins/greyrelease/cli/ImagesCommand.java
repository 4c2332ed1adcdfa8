package io.jenkins.plugins.greyrelease.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.CompletionCandidates;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registries;
import io.jenkins.plugins.greyrelease.image.survey.BaseFinding;
import io.jenkins.plugins.greyrelease.image.survey.BaseReport;
import io.jenkins.plugins.greyrelease.image.survey.BaseStatus;
import io.jenkins.plugins.greyrelease.image.survey.BaseSurvey;
import io.jenkins.plugins.greyrelease.image.survey.ContainerImage;
import io.jenkins.plugins.greyrelease.manifest.ManifestJson;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey images}: shows the base image that each application is built on. */
@Command(
        name = "images",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the base image that each app is built on, and whether the app uses the"
                    + " released version of that base image. Reads the running images from the clusters,"
                    + " and looks up their base images in the registries. Changes nothing.",
            "",
            "  grey images --fleet fleet.yaml                        all apps and their base images",
            "  grey images --fleet fleet.yaml --type tomcat --old " + "   apps to rebuild after a tomcat update",
            "",
            "Exits with code 3 if the list is incomplete because a cluster or"
                    + " registry is unreachable. With --check, exits with code 1 if an app"
                    + " is not built on the released version of its base image."
        })
final class ImagesCommand extends FleetCommand {
    private static final List<String> HEADER =
            List.of("base", "built on", "released", "app", "container", "image", "clusters");

    @Option(
            names = "--type",
            split = ",",
            paramLabel = "TYPE",
            description = "Shows only apps that are built on the base images of"
                    + " these application types, such as tomcat.")
    private List<String> types = List.of();

    @Option(
            names = "--registry",
            split = ",",
            completionCandidates = CompletionCandidates.Registries.class,
            paramLabel = "NAME",
            description = "Shows only images from these registries. Use the registry names from fleet.yaml.")
    private List<String> registries = List.of();

    @Option(
            names = "--old",
            description = "Shows only apps that are not built on the released version of their base image.")
    private boolean old;

    @Option(
            names = "--check",
            description = "Exits with code 1 if any app is not built on the released version of its base image.")
    private boolean check;

    @Mixin
    private AppArgument app;

    @Override
    public Integer call() throws IOException {
        try (LiveSession session = LiveSession.open(clusters, err())) {
            Registries known = session.registries();
            check(known);
            BaseReport all = LiveSession.await(BaseSurvey.of(
                    session.fleet(app.find().map(AppKey::namespace).or(app::givenNamespace)),
                    known,
                    session.scheduler()));
            if (!all.partial() && all.findings().stream().noneMatch(this::isOfApp)) {
                SimilarApp.requireKnown(session, app);
            }
            BaseReport report = all.only(each -> matchesFilters(each, known));
            // The summary counts all apps, including those that --old hides.
            BaseReport shown = old ? report.only(ImagesCommand::isOld) : report;
            output.print(output.isJson() ? json(shown) : text(shown.lines(), report.summary()));
            return exitCode(report);
        } catch (InterruptedException e) {
            return ExitCodes.ABORTED;
        }
    }

    private void check(Registries known) {
        if (known.all().isEmpty()) {
            throw usageError("--fleet: the fleet has no registries, which are required to"
                    + " determine base images. Add 'registries' to fleet.yaml");
        }
        List<String> wrong = new ArrayList<>();
        for (String name : registries) {
            try {
                known.byName(name);
            } catch (IllegalArgumentException e) {
                wrong.add("--registry: " + e.getMessage());
            }
        }
        if (!wrong.isEmpty()) {
            throw usageError(String.join("\n", wrong));
        }
    }

    private boolean isOfApp(BaseFinding finding) {
        return !app.given() || app.name().equals(finding.use().app());
    }

    private boolean matchesFilters(BaseFinding finding, Registries known) {
        return isOfApp(finding)
                && (types.isEmpty() || types.contains(finding.status().base()))
                && (registries.isEmpty() || registries.contains(registry(finding.use(), known)));
    }

    private static boolean isOld(BaseFinding finding) {
        return finding.status().state() == BaseStatus.State.NOT_RELEASED;
    }

    /** Returns the name of the configured registry that hosts the image, or an empty string. */
    private static String registry(ContainerImage use, Registries known) {
        try {
            return known.byHost(ImageRef.of(use.image()).registry())
                    .map(Registries.Member::name)
                    .orElse("");
        } catch (IllegalArgumentException e) {
            // An invalid image name has no registry.
            return "";
        }
    }

    private int exitCode(BaseReport report) {
        if (check && report.count(BaseStatus.State.NOT_RELEASED) > 0) {
            return ExitCodes.FAILED;
        }
        return report.partial() ? ExitCodes.OPEN : ExitCodes.OK;
    }

    private static String text(List<BaseReport.Line> lines, List<String> summary) {
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        lines.forEach(line -> rows.add(row(line)));
        StringBuilder text = new StringBuilder(rows.size() > 1 ? TextTables.aligned(rows) : "");
        summary.forEach(line -> text.append(line).append('\n'));
        return text.isEmpty() ? "no matching apps found\n" : text.toString();
    }

    private static List<String> row(BaseReport.Line line) {
        ContainerImage use = line.first().use();
        BaseStatus status = line.first().status();
        return List.of(
                dash(status.base()),
                dash(status.describe()),
                dash(status.newest()),
                use.namespace() + "/" + use.app(),
                use.container(),
                // Omit the long digest. The JSON output includes it.
                use.image().replaceFirst("@.*", ""),
                String.join(", ", line.clusters()));
    }

    private static String dash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    private static String json(BaseReport report) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put(
                "containers",
                report.findings().stream().map(ImagesCommand::json).toList());
        all.put("clustersNotRead", report.clusters());
        all.put("registriesWithoutAnswer", report.registries());
        try {
            return ManifestJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(all) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the report as JSON", e);
        }
    }

    private static Map<String, Object> json(BaseFinding finding) {
        Map<String, Object> one = new LinkedHashMap<>();
        one.put("cluster", finding.use().cluster());
        one.put("namespace", finding.use().namespace());
        one.put("app", finding.use().app());
        one.put("container", finding.use().container());
        one.put("image", finding.use().image());
        one.put("state", finding.status().state().name());
        one.put("base", finding.status().base());
        one.put("version", finding.status().version());
        one.put("released", finding.status().newest());
        finding.status().behind().ifPresent(count -> one.put("behind", count));
        one.put("remark", finding.status().remark());
        return one;
    }
}
