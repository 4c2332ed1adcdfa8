package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.BatchCheck;
import io.jenkins.plugins.greyrelease.cli.live.LiveHost;
import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.live.SimilarApp;
import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.CheckOptions;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.OutputOption;
import io.jenkins.plugins.greyrelease.cli.option.ReleaseOptions;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.plan.Plan;
import io.jenkins.plugins.greyrelease.plan.PlanJson;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec;
import io.jenkins.plugins.greyrelease.release.fleet.ReleaseForecast;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.release.SavedRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code grey plan --against live}: shows what {@code grey run} would do with the same arguments, and whether the
 * release would be rejected.
 */
@Command(
        name = LivePlanCommand.NAME,
        hidden = true,
        mixinStandardHelpOptions = true,
        customSynopsis = "grey plan --against live [OPTIONS] [NAMESPACE/]APP",
        description = "Computes a release plan from the pod counts in the real clusters, and reports every"
                + " problem that would cause the release to be rejected. Sends only access reviews, read"
                + " requests and dry runs. The actual release will have the same plan hash.")
final class LivePlanCommand extends BaseCommand {
    static final String NAME = "plan-against";
    private static final String AGAINST = "--against";

    @Option(
            names = AGAINST,
            required = true,
            paramLabel = "live",
            description = "Plans against the real clusters. The only valid value is 'live'.")
    private String against;

    @Mixin
    private FleetOptions clusters;

    @Mixin
    private ReleaseOptions release;

    @Mixin
    private OutputOption output;

    @Parameters(arity = "0..1", paramLabel = AppOption.LABEL, description = "Workload of the app, such as shop/cart.")
    private String argument;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description =
                    "Saves the plan to this file. 'grey run --plan FILE' then runs the release exactly as planned, or rejects the plan if the clusters have changed.")
    private Path outFile;

    /**
     * Rewrites the arguments so that {@code plan --against} runs this command. It is registered with picocli as a
     * separate command, because its options differ from those of a plain {@code grey plan}.
     */
    static String[] routed(String... args) {
        boolean live = args.length > 0
                && args[0].equals("plan")
                && Arrays.stream(args).anyMatch(each -> each.equals(AGAINST) || each.startsWith(AGAINST + "="));
        if (!live) {
            return args;
        }
        String[] routed = args.clone();
        routed[0] = NAME;
        return routed;
    }

    @Override
    public Integer call() throws IOException {
        if (!against.equals("live")) {
            throw usageError("--against: '" + against + "' is not a valid value. The only valid value is 'live'");
        }
        TextFiles.mustBeWritable(outFile);
        if (argument != null) {
            release.app().setArgument(argument);
        }
        return release.app().withKind(this::plan);
    }

    private int plan() throws IOException {
        var request = release.request(clusters.selectors());
        try (LiveSession session = LiveSession.open(clusters, err())) {
            LiveHost host = new LiveHost(
                    session,
                    (releaseSpec, hooks, ifBusy) -> {
                        throw new IllegalStateException("grey plan cannot start a release");
                    },
                    new BatchCheck(new CheckOptions(), System.in, session.person()),
                    err());
            ReleaseSpec requestedSpec = SimilarApp.await(session, release.app().key(), request.spec(host));
            ReleaseForecast forecast = LiveSession.await(session.forecast(requestedSpec));
            if (outFile != null && !forecast.resumedRelease().isEmpty()) {
                err().println("grey: cannot save a plan while release " + forecast.resumedRelease()
                        + " is in progress, because grey run would resume that release. Wait until it has ended");
                return ExitCodes.BAD_INPUT;
            }
            if (outFile != null && forecast.plan().isPresent()) {
                StepSpec step = release.step();
                SavedRelease saved = SavedRelease.of(
                        step.name(), release.arguments(step, clusters.selectors()), requestedSpec, forecast);
                save(saved);
            }
            return report(
                    new ReleasePreview(session, out(), err()),
                    forecast,
                    release.app().qualifiedName());
        } catch (InterruptedException e) {
            return ExitCodes.ABORTED;
        }
    }

    private void save(SavedRelease saved) throws IOException {
        if (release.hasToolArguments()) {
            Files.writeString(outFile, "");
            if (Files.isRegularFile(outFile)
                    && outFile.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(outFile, PosixFilePermissions.fromString("rw-------"));
            }
            err().println(
                            "grey: " + outFile
                                    + " contains the value of --helm, --deploy or --gitops. Do not publish the file if that value contains secrets");
            err().flush();
        }
        Files.writeString(outFile, saved.write());
    }

    private int report(ReleasePreview preview, ReleaseForecast forecast, String app) {
        Optional<Plan> plan = forecast.plan();
        if (plan.isEmpty()) {
            return preview.reportRejection(forecast, app);
        }
        if (output.isJson()) {
            output.print(PlanJson.write(plan.get()));
        } else {
            preview.print(forecast, plan.get(), app);
        }
        return ExitCodes.OK;
    }
}
