package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.OtherKindException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code --app} option, which selects the app for a command. */
public final class AppOption {
    private static final Pattern FORMAT = Pattern.compile(
            "(?:(?<namespace>[a-z0-9-]{1,63})/(?:(?<kind>[A-Za-z]+)/)?)?(?<name>[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?)");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--app",
            paramLabel = "[NAMESPACE/]NAME",
            description =
                    "Workload of the app. The namespace defaults to 'default'. To specify the kind, write NAMESPACE/statefulset/NAME or NAMESPACE/daemonset/NAME.")
    private String app;

    /** The kind that was found in the clusters, if the option specifies none. */
    private Optional<WorkloadKind> found = Optional.empty();

    public boolean given() {
        return app != null;
    }

    public String namespace() {
        return key().namespace();
    }

    public String name() {
        return key().app();
    }

    /** Returns the qualified name, such as {@code shop/cart}. */
    public String qualifiedName() {
        return key().describe(kind().orElse(WorkloadKind.DEPLOYMENT));
    }

    public AppKey key() {
        return parsed().key();
    }

    /** Returns the kind of the workload, or empty if it has to be found by its name. */
    public Optional<WorkloadKind> kind() {
        return parsed().kind().or(() -> found);
    }

    /** Returns the value for a step's parameter {@code app}. */
    public String argument() {
        return kind().orElse(WorkloadKind.DEPLOYMENT).app(name());
    }

    /** A command that builds a step's arguments from this option. */
    public interface Attempt {
        int run() throws IOException;
    }

    /**
     * Runs a command. If the user has specified no kind and the app is not a Deployment, runs it again with the kind.
     */
    public int withKind(Attempt command) throws IOException {
        try {
            return command.run();
        } catch (OtherKindException e) {
            if (!given() || kind().isPresent()) {
                throw e;
            }
            found = Optional.of(e.found());
            return command.run();
        }
    }

    /** An app as the user has specified it. */
    record Parsed(AppKey key, Optional<WorkloadKind> kind) {}

    Parsed parsed() {
        if (app == null) {
            throw new ParameterException(spec.commandLine(), "--app is required. Specify the app as NAMESPACE/NAME");
        }
        return parse(spec, "--app: ", app);
    }

    /** The first of two parts is always the namespace, because a namespace can be called {@code sts} or {@code ds}. */
    static Parsed parse(CommandSpec spec, String option, String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new ParameterException(
                    spec.commandLine(), option + "'" + text + "' is not in the form NAMESPACE/NAME");
        }
        return new Parsed(
                new AppKey(Objects.requireNonNullElse(parts.group("namespace"), "default"), parts.group("name")),
                Optional.ofNullable(parts.group("kind"))
                        .map(
                                prefix -> AppName.kind(prefix)
                                        .orElseThrow(
                                                () -> new ParameterException(
                                                        spec.commandLine(),
                                                        option + "'" + text
                                                                + "' is not in the form NAMESPACE/NAME or NAMESPACE/KIND/NAME. The kind must be deployment, statefulset or daemonset"))));
    }
}
