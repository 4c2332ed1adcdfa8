package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Optionally restricts a command's listing to one app. The app is given either as a positional argument or with
 * {@code --app}.
 */
public final class OneApp {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private AppOption option;

    @Parameters(
            arity = "0..1",
            paramLabel = "[NAMESPACE/]NAME",
            description = "App to show, as an alternative to --app (default: all apps).")
    private String name;

    /** Returns the app, or empty for all apps. */
    public Optional<AppKey> key() {
        return parsed().map(AppOption.Parsed::key);
    }

    /** Returns the kind of the app's workload, if the user has specified it. */
    public Optional<WorkloadKind> kind() {
        return parsed().flatMap(AppOption.Parsed::kind);
    }

    private Optional<AppOption.Parsed> parsed() {
        if (name != null && option.given()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "the app is specified twice, as '" + name + "' and with --app. Remove one of them");
        }
        return option.given()
                ? Optional.of(option.parsed())
                : Optional.ofNullable(name).map(text -> AppOption.parse(spec, "", text));
    }
}
