package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.ShortImageNames;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppArgument;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.TextTables;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.AppVersions;
import io.jenkins.plugins.greyrelease.release.overview.FleetVersions.Version;
import io.jenkins.plugins.greyrelease.release.overview.HistoryJson;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code grey versions}: shows which version of each app runs in each cluster. */
@Command(
        name = "versions",
        mixinStandardHelpOptions = true,
        description = {
            "Shows which version of each app runs in each cluster. Apps whose"
                    + " versions differ between clusters are marked with '!'. Exits with code 3"
                    + " if the list is incomplete because a cluster is unreachable.",
            "",
            "  grey versions            all apps",
            "  grey versions shop/cart  one app",
            "  grey versions --drift    only apps whose versions differ between clusters"
        })
final class VersionsCommand extends FleetCommand {

    @Mixin
    private AppArgument app;

    @Option(names = "--drift", description = "Shows only apps whose clusters run different versions.")
    private boolean drift;

    @Override
    public Integer call() throws IOException {
        try (LiveSession session = LiveSession.open(clusters, err())) {
            Optional<AppKey> only = app.find();
            FleetVersions fleet = LiveSession.await(FleetVersions.of(session.fleet(app.listedNamespace())));
            if (only.isEmpty() && fleet.apps().isEmpty() && fleet.errors().isEmpty()) {
                SimilarApp.requireKnown(session, app);
            }
            Set<AppKey> known = fleet.apps().stream().map(AppVersions::key).collect(Collectors.toSet());
            if (only.isPresent() && fleet.apps().stream().noneMatch(this::isSelected)) {
                err().println("grey: "
                        + app.kind().orElse(WorkloadKind.DEPLOYMENT).title() + " "
                        + only.get().describe() + " does not exist in any "
                        + (fleet.errors().isEmpty() ? "cluster" : "reachable cluster")
                        + SimilarApp.suggestion(only.get(), known));
                fleet.errors().forEach((cluster, reason) -> err().println(
                                "grey: cannot read cluster " + cluster + ": " + reason));
                return fleet.errors().isEmpty() ? ExitCodes.BAD_INPUT : ExitCodes.OPEN;
            }
            List<AppVersions> apps = fleet.apps().stream()
                    .filter(this::isSelected)
                    .filter(each -> !drift || each.drifts())
                    .toList();
            if (output.isJson()) {
                output.print(HistoryJson.of(apps, fleet) + "\n");
            } else {
                List<List<String>> rows = apps.stream()
                        .flatMap(each -> rows(each, fleet).stream())
                        .toList();
                out().print(TextTables.fitted(rows, Consoles.size().columns(), "      "));
                if (only.isEmpty()) {
                    out().println(summary(fleet));
                } else if (apps.isEmpty()) {
                    out().println(only.get().describe() + " runs the same version in "
                            + (fleet.errors().isEmpty() ? "all clusters" : "all reachable clusters"));
                }
            }
            return reportMissing(fleet.errors());
        } catch (InterruptedException e) {
            return ExitCodes.ABORTED;
        }
    }

    private boolean isSelected(AppVersions versions) {
        return app.find().map(versions.key()::equals).orElse(true)
                && app.kind().map(versions.kind()::equals).orElse(true);
    }

    private static String summary(FleetVersions fleet) {
        long differ = fleet.apps().stream().filter(AppVersions::drifts).count();
        return CountText.of(fleet.apps().size(), "app") + " in "
                + CountText.of(fleet.clusters().size(), "cluster") + ", " + differ
                + " with different versions between clusters"
                + (fleet.errors().isEmpty()
                        ? ""
                        : " (could not read " + String.join(", ", fleet.errors().keySet()) + ")");
    }

    /** Returns one row for each version. */
    private static List<List<String>> rows(AppVersions app, FleetVersions fleet) {
        List<List<String>> rows = new ArrayList<>();
        for (Version version : app.versions()) {
            boolean everywhere = fleet.errors().isEmpty()
                    && version.clusters().size() == fleet.clusters().size();
            String where = everywhere ? "all clusters" : String.join(", ", version.clusters());
            String releasing = version.releasing().isEmpty()
                    ? ""
                    : " (release in progress in " + String.join(", ", version.releasing()) + ")";
            rows.add(List.of(
                    app.drifts() ? "!" : " ",
                    rows.isEmpty() ? app.title() : "",
                    ShortImageNames.shortened(version.images()),
                    where + releasing));
        }
        return rows;
    }
}
