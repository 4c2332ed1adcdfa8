package io.jenkins.plugins.greyrelease.step;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import java.util.List;

/** The parameter declarations that are shared by steps in several packages. */
public final class CommonParameters {
    public static final Parameter<String> APP = Parameter.text("app", "Application")
            .required()
            .help("Name of the Deployment.")
            .check(
                    text -> !AppName.of(text).kind().updatesInPlace(),
                    "must be a Deployment, because this step does not support StatefulSets or DaemonSets")
            .check(
                    text -> AppName.of(text).kind().updatesInPlace()
                            || NamePatterns.NAME.matcher(text).matches(),
                    NamePatterns.NAME_ALLOWED);
    public static final Parameter<String> NAMESPACE = Parameter.text("namespace", "Namespace")
            .byDefault("default")
            .help("Namespace of the Deployment. The same namespace is used in every cluster.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
    public static final Parameter<List<String>> CLUSTERS = Parameter.texts("clusters", "Clusters")
            .ifAbsent("all clusters that run the app")
            .help("Target clusters, in order. Each entry is a cluster name or a 'label:value' selector.");
    public static final Parameter<Boolean> FAIL_ON_UNSTABLE = Parameter.flag(
                    "failOnUnstable", "Fail the check if a step marks the build as unstable")
            .help(
                    "Whether to fail the check when a step inside it, such as junit or catchError, marks the build as UNSTABLE or FAILURE. If not set, the release continues with a warning.");
    public static final Parameter<Boolean> NO_CHECK = Parameter.flag("noCheck", "Release without a check")
            .help(
                    "Whether to release without a check. If set, the step must have no block, and a batch passes as soon as its pods are available.");

    public static final Parameter<LabelSelector> POD_SELECTOR = Parameter.selector("podSelector", "Pod selector")
            .ifAbsent("all pods of the app")
            .help("Label selector that limits the step to matching pods.");

    private CommonParameters() {}
}
