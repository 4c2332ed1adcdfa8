package io.jenkins.plugins.greyrelease.manifest.dump;

import edu.umd.cs.findbugs.annotations.CheckForNull;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import io.jenkins.plugins.greyrelease.manifest.ManifestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A liveness probe, translated into a shell command that runs inside the container.
 *
 * @param clients the command needs one of these programs; empty if it needs none
 */
public record HealthCheck(String command, List<String> clients) {
    /** The variable with the address that the kubelet probes. An app might not listen on the loopback address. */
    static final String POD_IP = "GREY_DUMP_POD_IP";

    private static final String HTTP = ShellText.script("http.sh");
    private static final String TCP = ShellText.script("tcp.sh");

    /** The start of every command that repeats a probe. */
    private static final String PROBE = "probe() {";

    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

    public HealthCheck {
        clients = List.copyOf(clients);
    }

    static HealthCheck running(List<String> words) {
        return new HealthCheck(ShellText.program(ShellText.quoted(words)), List.of());
    }

    static boolean isProbe(String command) {
        return command.startsWith(PROBE);
    }

    /** @throws ManifestException if a shell cannot repeat the container's liveness probe */
    static HealthCheck of(Container container) {
        Probe probe = container.getLivenessProbe();
        if (probe == null) {
            throw unusable(container, "does not exist");
        }
        if (probe.getExec() != null) {
            String words = probe.getExec().getCommand().stream()
                    .map(word -> expanded(word, container))
                    .collect(Collectors.joining(" "));
            return new HealthCheck(PROBE + " " + ShellText.program(words) + "; }; probe", List.of());
        }
        if (probe.getHttpGet() != null) {
            return http(probe.getHttpGet(), container);
        }
        TCPSocketAction tcp = probe.getTcpSocket();
        if (tcp == null) {
            throw unusable(container, "uses gRPC");
        }
        return new HealthCheck(
                TCP + "probe " + host(tcp.getHost()) + " " + port(tcp.getPort(), container), List.of("bash", "nc"));
    }

    private static HealthCheck http(HTTPGetAction get, Container container) {
        String path = Objects.requireNonNullElse(get.getPath(), "");
        if (!path.matches("[!-~&&[^#]]*") || path.matches("([^?]*/)?\\.\\.?([/?].*)?")) {
            throw unusable(container, "has a path that HTTP clients would send in different ways");
        }
        List<String> words = new ArrayList<>(List.of(path.startsWith("/") ? path : "/" + path));
        for (HTTPHeader header : get.getHttpHeaders()) {
            String name = header.getName().equalsIgnoreCase("Host") ? "Host" : header.getName();
            words.add(name + ": " + Objects.requireNonNullElse(header.getValue(), ""));
        }
        // Some apps let the kubelet pass without authentication, and recognize it by its User-Agent.
        for (HTTPHeader usual :
                List.of(new HTTPHeader("User-Agent", "kube-probe/1.0"), new HTTPHeader("Accept", "*/*"))) {
            if (get.getHttpHeaders().stream().noneMatch(each -> each.getName().equalsIgnoreCase(usual.getName()))) {
                words.add(usual.getName() + ": " + usual.getValue());
            }
        }
        boolean isSecure = "HTTPS".equals(get.getScheme());
        return new HealthCheck(
                HTTP + "probe " + (isSecure ? "https " : "http ") + host(get.getHost()) + " "
                        + port(get.getPort(), container) + " " + ShellText.quoted(words),
                isSecure ? List.of("curl", "wget") : List.of("curl", "bash", "wget"));
    }

    private static String host(@CheckForNull String host) {
        return host == null || host.isEmpty() ? "\"$" + POD_IP + "\"" : ShellText.quoted(host);
    }

    private static int port(IntOrString port, Container container) {
        if (port.getIntVal() != null) {
            return port.getIntVal();
        }
        return container.getPorts().stream()
                .filter(each -> port.getStrVal().equals(each.getName()))
                .findFirst()
                .orElseThrow(() -> unusable(container, "uses the undeclared port " + port.getStrVal()))
                .getContainerPort();
    }

    /**
     * Quotes a word of an exec probe. The kubelet expands {@code $(NAME)} in probes, but not in hooks. The result
     * refers to the variable, so that it stays correct if a later release changes the value.
     */
    private static String expanded(String word, Container container) {
        StringBuilder text = new StringBuilder();
        Matcher reference = REFERENCE.matcher(word);
        int end = 0;
        while (reference.find()) {
            String name = reference.group(1);
            text.append(ShellText.quoted(word.substring(end, reference.start())))
                    .append(name == null ? "'$'" : variable(name, container));
            end = reference.end();
        }
        return text + ShellText.quoted(word.substring(end));
    }

    private static String variable(String name, Container container) {
        Optional<EnvVar> variable = container.getEnv().stream()
                .filter(each -> each.getName().equals(name))
                .reduce((first, last) -> last);
        if (variable.isEmpty()) {
            return ShellText.quoted("$(" + name + ")");
        }
        String value = Objects.requireNonNullElse(variable.get().getValue(), "");
        if (!name.matches("[A-Za-z][A-Za-z0-9_]*") || value.contains("$")) {
            throw unusable(container, "uses the variable " + name + ", which a shell would expand differently");
        }
        // In a probe, the kubelet replaces a variable that has 'valueFrom' with an empty string.
        return variable.get().getValueFrom() == null ? "\"${" + name + "}\"" : "";
    }

    private static ManifestException unusable(Container container, String reason) {
        return new ManifestException(List.of("dumpOnFailure cannot repeat the liveness probe of container "
                + container.getName() + ", because the probe " + reason
                + ". Set 'healthCheck' to a command that fails if the container is unhealthy"));
    }
}
