package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.live.LiveSession;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.Consoles;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.events.EventDestination;
import io.jenkins.plugins.greyrelease.events.EventsService;
import io.jenkins.plugins.greyrelease.http.ServiceLogin;
import io.jenkins.plugins.greyrelease.runtime.Causes;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code grey events}: sends pod lifecycle events to other systems. The command runs until it is stopped. */
@Command(
        name = "events",
        mixinStandardHelpOptions = true,
        description = {
            "Sends a CloudEvent to an external system whenever a pod starts"
                    + " or ends in any cluster. Runs until it is stopped.",
            "",
            "  grey events --to https://cmdb.example/pods --login cmdb --credentials secrets",
            "  grey events --name kafka | kafka-console-producer.sh --bootstrap-server kafka:9092 --topic pods",
            "",
            "A destination is the URL or program that receives the events. In each cluster, every destination has its own Lease and its own saved position"
                    + " in the event stream. If several processes run for the same destination, one"
                    + " process sends events and the others stand by. In a terminal, without --to or"
                    + " --name, the command only displays events and saves no position."
        })
final class EventsCommand extends BaseCommand {
    private static final int STOPPING_SECONDS = 10;
    private static final int HOLDER_ID_LENGTH = 8;

    @Mixin
    private FleetOptions clusters;

    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "URL to which each event is sent in a POST request"
                    + " (default: print each event as a line on stdout).")
    private String to;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "Name of the destination (default: a hash of --to, or 'stdout'). A named destination keeps its saved position in the event stream"
                            + " when its URL changes. If you pipe the output to several programs, use a different name for"
                            + " each, so that they do not share a position.")
    private String name;

    @Option(
            names = "--login",
            paramLabel = "NAME",
            description = "Name of the file in the --credentials directory that"
                    + " contains the token or user:password for the --to URL.")
    private String login;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            defaultValue = "default",
            description =
                    "Namespace, in each cluster, that holds the destination's Lease and its saved position in the event stream (default: ${DEFAULT-VALUE}).")
    private String namespace;

    @Override
    public Integer call() throws IOException {
        Optional<URI> url = Optional.ofNullable(to).map(this::url);
        requireLabel("--namespace", namespace);
        Optional<EventDestination> destination = destination(url);
        if (login != null && to == null) {
            throw usageError("--login requires --to");
        }
        Consumer<String> log = line -> err().println("grey: " + line);
        ServiceLogin credentials = credentials();
        try (LiveSession session = LiveSession.open(clusters, err())) {
            // The random suffix gives each process its own identity, even if the user and the host are the same.
            String holder = "grey-events/" + session.by() + " " + session.ids().next(HOLDER_ID_LENGTH);
            EventsService.Config context = new EventsService.Config(
                    namespace, destination, holder, session.scheduler(), session.ids(), session.proof());
            destination.ifPresent(
                    each -> log.accept("storing this destination's Lease and event stream position under the name "
                            + each.objectName() + " in namespace " + namespace));
            EventsService service = url.isEmpty()
                    ? EventsService.lines(session.fleet(), context, out(), log)
                    : EventsService.webhook(
                            session.fleet(),
                            context,
                            url.get(),
                            credentials,
                            clusters.client(session.scheduler()),
                            log);
            return runUntilStopped(service, log);
        }
    }

    /**
     * Parses the URL with its own error messages. The messages of the option parser and of {@link URI} would reveal any
     * secret that the URL contains.
     */
    private URI url(String text) {
        String problem = "--to: must be a URL such as https://cmdb.example/pods";
        try {
            URI url = new URI(text);
            if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("https?")) {
                throw usageError(problem);
            }
            return url;
        } catch (URISyntaxException e) {
            throw usageError(problem + " (" + e.getReason() + ")");
        }
    }

    /**
     * Returns the destination, or empty if events are only displayed in a terminal. Displaying events in a terminal
     * must not advance the saved position in the event stream. Otherwise, a program that reads this command's output
     * through a pipe would miss those events.
     */
    private Optional<EventDestination> destination(Optional<URI> url) {
        if (name != null) {
            requireLabel("--name", name);
            return Optional.of(new EventDestination(name));
        }
        return url.map(EventDestination::of)
                .or(() -> Consoles.isInteractive() ? Optional.empty() : Optional.of(EventDestination.STDOUT));
    }

    private void requireLabel(String option, String value) {
        if (!NamePatterns.LABEL.matcher(value).matches()) {
            throw usageError(option + ": " + NamePatterns.LABEL_ALLOWED);
        }
    }

    private ServiceLogin credentials() {
        if (login == null) {
            return new ServiceLogin.Anonymous();
        }
        try {
            return clusters.credentials(login);
        } catch (IllegalStateException e) {
            throw new ParameterException(spec.commandLine(), "--login: " + e.getMessage(), e);
        }
    }

    private static int runUntilStopped(EventsService service, Consumer<String> log) {
        int code = ExitCodes.OK;
        try {
            LiveSession.await(service.start());
        } catch (InterruptedException e) {
            log.accept("stopping");
        } catch (CompletionException e) {
            log.accept(Causes.describe(e));
            code = ExitCodes.FAILED;
        }
        service.stop()
                .orTimeout(STOPPING_SECONDS, TimeUnit.SECONDS)
                .exceptionally(late -> null)
                .join();
        return code;
    }
}
