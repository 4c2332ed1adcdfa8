package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The value of the parameter {@code app} of a release: {@code cart}, {@code statefulset/db} or {@code ds/agent}. */
public record AppName(WorkloadKind kind, String name) {
    private static final Map<String, WorkloadKind> PREFIXES = Map.of(
            "deployment", WorkloadKind.DEPLOYMENT,
            "deploy", WorkloadKind.DEPLOYMENT,
            "statefulset", WorkloadKind.STATEFUL_SET,
            "sts", WorkloadKind.STATEFUL_SET,
            "daemonset", WorkloadKind.DAEMON_SET,
            "ds", WorkloadKind.DAEMON_SET);

    public static final Parameter<String> PARAMETER = Parameter.text("app", "Application")
            .required()
            .help("Name of the Deployment. For other kinds, write statefulset/NAME or daemonset/NAME.")
            .check(text -> NamePatterns.NAME.matcher(of(text).name()).matches(), NamePatterns.NAME_ALLOWED);

    /** Returns the kind that a prefix such as {@code sts} stands for. */
    public static Optional<WorkloadKind> kind(String prefix) {
        return Optional.ofNullable(PREFIXES.get(prefix.toLowerCase(Locale.ROOT)));
    }

    /** Text without a known prefix is the name of a Deployment. The name is not validated. */
    public static AppName of(String text) {
        int slash = text.indexOf('/');
        return kind(text.substring(0, Math.max(0, slash)))
                .map(kind -> new AppName(kind, text.substring(slash + 1)))
                .orElseGet(() -> new AppName(WorkloadKind.DEPLOYMENT, text));
    }

    @Override
    public String toString() {
        return kind.app(name);
    }
}
