package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.GRPCAction;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.SleepAction;
import io.fabric8.kubernetes.api.model.TCPSocketAction;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates probes, lifecycle hooks and their ports. */
final class ProbeRules {

    private static final int MAX_PORT = 65535;
    private static final int MAX_PORT_NAME_LENGTH = 15;
    private static final Pattern PORT_NAME = Pattern.compile("[-a-z0-9]+");
    private static final Pattern LETTER = Pattern.compile("[a-z]");

    private final ObjectProblems problems;
    private final Long gracePeriod;

    ProbeRules(ObjectProblems problems, Long gracePeriod) {
        this.problems = problems;
        this.gracePeriod = gracePeriod;
    }

    /** The actions of a probe or hook. Exactly one must be set. */
    private record Handler(
            ExecAction exec, HTTPGetAction http, TCPSocketAction tcp, GRPCAction grpc, SleepAction sleep) {}

    void check(String path, Container container) {
        probe(path + ".livenessProbe", container.getLivenessProbe(), true);
        probe(path + ".readinessProbe", container.getReadinessProbe(), false);
        probe(path + ".startupProbe", container.getStartupProbe(), true);
        if (container.getLifecycle() != null) {
            hook(path + ".lifecycle.postStart", container.getLifecycle().getPostStart());
            hook(path + ".lifecycle.preStop", container.getLifecycle().getPreStop());
        }
    }

    private void probe(String path, Probe probe, boolean requiresSingleSuccess) {
        if (probe == null) {
            return;
        }
        handler(path, new Handler(probe.getExec(), probe.getHttpGet(), probe.getTcpSocket(), probe.getGrpc(), null));
        problems.notNegative(path + ".initialDelaySeconds", probe.getInitialDelaySeconds());
        problems.notNegative(path + ".timeoutSeconds", probe.getTimeoutSeconds());
        problems.notNegative(path + ".periodSeconds", probe.getPeriodSeconds());
        problems.notNegative(path + ".successThreshold", probe.getSuccessThreshold());
        problems.notNegative(path + ".failureThreshold", probe.getFailureThreshold());
        if (requiresSingleSuccess && probe.getSuccessThreshold() != 1) {
            problems.invalid(path + ".successThreshold", probe.getSuccessThreshold(), "must be 1");
        }
        Long grace = probe.getTerminationGracePeriodSeconds();
        if (grace != null && grace <= 0) {
            problems.invalid(path + ".terminationGracePeriodSeconds", grace, "must be greater than 0");
        }
        if (grace != null && path.endsWith("readinessProbe")) {
            problems.invalid(path + ".terminationGracePeriodSeconds", grace, "must not be set for readinessProbes");
        }
    }

    private void hook(String path, LifecycleHandler hook) {
        if (hook != null) {
            handler(path, new Handler(hook.getExec(), hook.getHttpGet(), hook.getTcpSocket(), null, hook.getSleep()));
        }
    }

    private void handler(String path, Handler handler) {
        long handlers = Stream.of(handler.exec, handler.http, handler.tcp, handler.grpc, handler.sleep)
                .filter(Objects::nonNull)
                .count();
        if (handlers == 0) {
            problems.add(path, "Required value: must specify a handler type");
        } else if (handlers > 1) {
            String second = handler.grpc != null ? "grpc" : handler.tcp != null ? "tcpSocket" : "httpGet";
            problems.add(path + "." + second, "Forbidden: may not specify more than 1 handler type");
        }
        if (handler.exec != null && handler.exec.getCommand().isEmpty()) {
            problems.required(path + ".exec.command");
        }
        if (handler.http != null) {
            port(path + ".httpGet.port", handler.http.getPort());
            problems.supported(path + ".httpGet.scheme", handler.http.getScheme(), List.of("HTTP", "HTTPS"));
        }
        if (handler.tcp != null) {
            port(path + ".tcpSocket.port", handler.tcp.getPort());
        }
        if (handler.grpc != null) {
            portNumber(problems, path + ".grpc.port", Objects.requireNonNullElse(handler.grpc.getPort(), 0));
        }
        if (handler.sleep != null && gracePeriod != null) {
            long seconds = Objects.requireNonNullElse(handler.sleep.getSeconds(), 0L);
            if (seconds < 0 || seconds > gracePeriod) {
                problems.invalid(
                        path + ".sleep",
                        seconds,
                        "must be non-negative and less than terminationGracePeriodSeconds (" + gracePeriod + ")");
            }
        }
    }

    private void port(String field, IntOrString port) {
        if (port != null && port.getStrVal() != null) {
            portName(problems, field, port.getStrVal());
        } else {
            portNumber(problems, field, port == null || port.getIntVal() == null ? 0 : port.getIntVal());
        }
    }

    static void portNumber(ObjectProblems problems, String field, int port) {
        if (port < 1 || port > MAX_PORT) {
            problems.invalid(field, port, "must be between 1 and 65535, inclusive");
        }
    }

    /** @return whether the port name is valid */
    static boolean portName(ObjectProblems problems, String field, String name) {
        String reason = null;
        if (name.length() > MAX_PORT_NAME_LENGTH) {
            reason = "must be no more than 15 characters";
        } else if (!PORT_NAME.matcher(name).matches()) {
            reason = "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)";
        } else if (!LETTER.matcher(name).find()) {
            reason = "must contain at least one letter (a-z)";
        } else if (name.contains("--")) {
            reason = "must not contain consecutive hyphens";
        } else if (name.startsWith("-") || name.endsWith("-")) {
            reason = "must not begin or end with a hyphen";
        }
        if (reason != null) {
            problems.invalid(field, name, reason);
        }
        return reason == null;
    }
}
