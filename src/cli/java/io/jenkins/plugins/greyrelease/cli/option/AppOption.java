package io.jenkins.plugins.greyrelease.cli.option;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.OtherKindException;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Selects the app of a command, with an argument or {@code --app}, and with {@code -n}. */
public class AppOption {
    public static final String LABEL = "[NAMESPACE/]APP";
    static final String DESCRIPTION =
            "Workload of the app, such as shop/cart. To specify the kind, write NAMESPACE/statefulset/NAME or NAMESPACE/daemonset/NAME.";
    private static final Pattern FORMAT = Pattern.compile(
            "(?:(?<namespace>[a-z0-9-]{1,63})/(?:(?<kind>[A-Za-z]+)/)?)?(?<name>[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?)");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--app",
            paramLabel = LABEL,
            description = "Specifies the app with an option instead of an argument.")
    private String app;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description =
                    "Namespace of the app (default: 'default'). Without an app, limits a listing or report to this namespace.")
    private String namespace;

    private String argument;

    /** The kind that was found in the clusters, if the option specifies none. */
    private Optional<WorkloadKind> found = Optional.empty();

    /** Whether the text has the form of an app. */
    public static boolean isApp(String text) {
        return FORMAT.matcher(text).matches();
    }

    /** Sets the app that the user has given in another way than with {@code --app}. */
    public void setArgument(String text) {
        if (argument != null) {
            throw specifiedTwice(argument, text);
        }
        argument = text;
    }

    private ParameterException specifiedTwice(String first, String second) {
        return new ParameterException(
                spec.commandLine(),
                "the app is specified twice, as '" + first + "' and as '" + second + "'. Remove one of them");
    }

    public boolean given() {
        return app != null || argument != null;
    }

    /** Returns the value of {@code -n}. */
    public Optional<String> givenNamespace() {
        if (namespace != null && !NamePatterns.LABEL.matcher(namespace).matches()) {
            throw new ParameterException(
                    spec.commandLine(), "--namespace: '" + namespace + "' " + NamePatterns.LABEL_ALLOWED);
        }
        return Optional.ofNullable(namespace);
    }

    /** Returns the namespace to which a listing of all apps is limited. Empty if an app is given. */
    public Optional<String> listedNamespace() {
        return givenNamespace().filter(each -> !given());
    }

    /** Returns the app, or empty if none is given. */
    public Optional<AppKey> find() {
        return given() ? Optional.of(key()) : Optional.empty();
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
        return given() ? parsed().kind().or(() -> found) : Optional.empty();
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
    private record Parsed(AppKey key, Optional<WorkloadKind> kind) {}

    private Parsed parsed() {
        if (!given()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--app is required. Specify the app as NAMESPACE/NAME, either as an argument or with --app");
        }
        if (app != null && argument != null) {
            throw specifiedTwice(argument, app);
        }
        return app != null ? parse("--app: ", app) : parse("", argument);
    }

    /**
     * The first of two parts is the namespace, because a namespace can be called {@code sts} or {@code ds}. It
     * is the kind, as in {@code kubectl}, only if {@code -n} names another namespace.
     */
    private Parsed parse(String option, String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw new ParameterException(
                    spec.commandLine(), option + "'" + text + "' is not in the form NAMESPACE/NAME");
        }
        String first = parts.group("namespace");
        String prefix = parts.group("kind");
        if (prefix == null
                && first != null
                && namespace != null
                && !first.equals(namespace)
                && AppName.kind(first).isPresent()) {
            prefix = first;
            first = null;
        }
        if (prefix != null && AppName.kind(prefix).isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    option + "'" + text
                            + "' is not in the form NAMESPACE/NAME or NAMESPACE/KIND/NAME. The kind must be deployment, statefulset or daemonset");
        }
        String name = parts.group("name");
        return new Parsed(
                new AppKey(namespaceOf(spec, first == null ? name : text, givenNamespace()), name),
                Optional.ofNullable(prefix).flatMap(AppName::kind));
    }

    /**
     * Returns the namespace of a reference such as {@code shop/cart} or {@code cart}.
     *
     * @param option the value of {@code -n}
     * @throws ParameterException if the reference and the option name different namespaces
     */
    public static String namespaceOf(CommandSpec spec, String reference, Optional<String> option) {
        int slash = reference.indexOf('/');
        if (slash < 0) {
            return option.orElse("default");
        }
        String own = reference.substring(0, slash);
        if (!option.orElse(own).equals(own)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "'" + reference + "' is in namespace " + own + ", but --namespace is " + option.get()
                            + ". Remove one of the two namespaces");
        }
        return own;
    }
}
