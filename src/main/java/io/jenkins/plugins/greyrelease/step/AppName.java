package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.util.Locale;
import java.util.Map;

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

    /** Text without a known prefix is the name of a Deployment. The name is not validated. */
    public static AppName of(String text) {
        int slash = text.indexOf('/');
        WorkloadKind kind = PREFIXES.get(text.substring(0, Math.max(0, slash)).toLowerCase(Locale.ROOT));
        return kind == null ? new AppName(WorkloadKind.DEPLOYMENT, text) : new AppName(kind, text.substring(slash + 1));
    }

    @Override
    public String toString() {
        return kind.app(name);
    }
}
