package io.jenkins.plugins.greyrelease.cli;

import io.jenkins.plugins.greyrelease.cli.option.AppOption;
import io.jenkins.plugins.greyrelease.cli.option.BaseCommand;
import io.jenkins.plugins.greyrelease.cli.option.Connections;
import io.jenkins.plugins.greyrelease.cli.option.CtrlC;
import io.jenkins.plugins.greyrelease.cli.option.ExitCodes;
import io.jenkins.plugins.greyrelease.cli.option.FleetOptions;
import io.jenkins.plugins.greyrelease.cli.option.TextFiles;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetSpec;
import io.jenkins.plugins.greyrelease.release.proxy.RulesFollower;
import io.jenkins.plugins.greyrelease.release.proxy.RulesServer;
import io.jenkins.plugins.greyrelease.runtime.AtomicFiles;
import io.jenkins.plugins.greyrelease.runtime.RandomIds;
import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code grey traffic}: publishes routing rules and pod addresses to proxies outside Kubernetes. The command runs until
 * it is stopped.
 */
@Command(
        name = "traffic",
        mixinStandardHelpOptions = true,
        description = {
            "Publishes routing rules for proxies outside Kubernetes. A release writes the rules to a ConfigMap, and this command adds the addresses of the pods that the rules route to. Runs until it is stopped.",
            "",
            "  grey traffic shop/edge-rules --context gd9-a --write /run/grey/rules.json",
            "  grey traffic shop/edge-rules --context gd9-a --serve 8790",
            "",
            "While the cluster is unreachable, the last known rules remain in effect."
        })
final class TrafficCommand extends BaseCommand {
    private static final int THREADS = 2;
    private static final Pattern MAP = Pattern.compile("(?<namespace>[a-z0-9-]{1,63})/(?<name>[a-z0-9.-]{1,253})");
    private static final Pattern ADDRESS = Pattern.compile("((?<host>[^/]+):)?(?<port>\\d{1,5})");

    @Mixin
    private FleetOptions clusters;

    @Parameters(
            paramLabel = "[NAMESPACE/]NAME",
            description = "ConfigMap that contains the routing rules. See docs/traffic-proxies.md.")
    private String map;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Namespace of the ConfigMap.")
    private String namespace;

    @Option(
            names = "--serve",
            paramLabel = "[ADDRESS:]PORT",
            description = "Serves the rules over HTTP on this port. ADDRESS defaults to 127.0.0.1. Any client"
                    + " that can reach the port can read the rules, without authentication.")
    private String serve;

    @Option(names = "--write", paramLabel = "FILE", description = "Writes the rules to this file whenever they change.")
    private Path file;

    @Override
    public Integer call() throws IOException {
        if (namespace != null) {
            map = AppOption.namespaceOf(spec, map, Optional.of(namespace)) + "/" + map.substring(map.indexOf('/') + 1);
        }
        Matcher matcher = MAP.matcher(map);
        if (!matcher.matches()) {
            throw usageError("'" + map
                    + "' is not a valid ConfigMap reference. Use the form NAMESPACE/NAME, or add -n NAMESPACE");
        }
        if (serve == null && file == null) {
            throw usageError("specify where to publish the rules: --serve PORT, --write FILE, or both");
        }
        Optional<InetSocketAddress> address = address();
        TextFiles.mustBeWritable(file);
        FleetSpec checked = clusters.spec();
        if (checked.clusters().size() != 1) {
            throw usageError("this command publishes the rules of exactly one cluster."
                    + " Use --clusters or --context to select one of: "
                    + String.join(
                            ", ",
                            checked.clusters().stream().map(each -> each.name()).toList()));
        }
        try (Connections connections =
                clusters.connect(checked, THREADS, failure -> err().println("grey: " + failure))) {
            FleetMember member = connections.fleet().members().get(0);
            var source =
                    new RulesFollower.ConfigMapRef(member.cluster(), matcher.group("namespace"), matcher.group("name"));
            follow(source, connections.scheduler(), address);
            return ExitCodes.OK;
        }
    }

    private void follow(RulesFollower.ConfigMapRef source, Scheduler scheduler, Optional<InetSocketAddress> address)
            throws IOException {
        try (CtrlC stop = new CtrlC();
                RulesServer server = address.isPresent() ? listen(address.get(), scheduler) : null) {
            if (server != null) {
                out().println("serving the rules of " + map + " at http://"
                        + server.address().getAddress().getHostAddress() + ":"
                        + server.address().getPort() + "/");
            }
            RulesFollower follower = new RulesFollower(
                    source,
                    scheduler,
                    new RandomIds(),
                    rules -> {
                        if (server != null) {
                            server.offer(rules);
                        }
                        if (file != null) {
                            write(rules);
                        }
                        out().println("published updated rules or pod addresses for " + map + " in "
                                + source.cluster().name());
                    },
                    error -> err().println(
                                    error.isEmpty()
                                            ? "resumed watching the rules"
                                            : error + ". The last known rules remain in effect"));
            stop.await();
            follower.close();
        }
    }

    private RulesServer listen(InetSocketAddress address, Scheduler scheduler) throws IOException {
        try {
            return new RulesServer(address, scheduler);
        } catch (BindException e) {
            throw usageError("--serve: cannot listen on " + serve + ": " + e.getMessage()
                    + ". Specify a different address or port");
        }
    }

    /** Writes atomically, so that readers never see a partial file. */
    private void write(String rules) {
        try {
            AtomicFiles.write(file, rules.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the rules to " + file, e);
        }
    }

    private Optional<InetSocketAddress> address() {
        if (serve == null) {
            return Optional.empty();
        }
        Matcher address = ADDRESS.matcher(serve);
        if (!address.matches() || Integer.parseInt(address.group("port")) > 65535) {
            throw usageError("--serve: '" + serve + "' is not in the form [ADDRESS:]PORT");
        }
        String host = address.group("host");
        try {
            return Optional.of(new InetSocketAddress(
                    host == null ? InetAddress.getLoopbackAddress() : InetAddress.getByName(host),
                    Integer.parseInt(address.group("port"))));
        } catch (UnknownHostException e) {
            throw usageError("--serve: cannot resolve host '" + host + "'. Specify an address of this machine");
        }
    }
}
