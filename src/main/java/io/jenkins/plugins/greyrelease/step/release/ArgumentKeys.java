package io.jenkins.plugins.greyrelease.step.release;

import io.jenkins.plugins.greyrelease.deploy.DeployTool;
import io.jenkins.plugins.greyrelease.release.UserIds;
import io.jenkins.plugins.greyrelease.release.traffic.RequestMatch;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import java.util.List;
import java.util.Map;

/**
 * Describes the keys of the arguments {@code traffic}, {@code helm} and {@code stages}. Each map is declared like a
 * step whose parameters are its keys. The parsers take the valid keys from here, and the Jenkins forms take their
 * fields. A key's help states which values are valid, because a form also shows the help for an invalid value.
 */
public final class ArgumentKeys {
    private static final Parameter<?> WEIGHTS = Parameter.texts("weights", "Percentage of requests in each batch")
            .help(
                    "Enter the new version's percentage of requests for each batch, separated by commas. Each percentage is from 0 to 100, has at most one decimal place, and is not less than the previous one.");

    public static final Parameter<?> MATCH = Parameter.any("match", "Test requests")
            .help("A request that meets any of these conditions always reaches the new version.");

    public static final Parameter<?> USERS = Parameter.any("users", "Select a percentage of users")
            .help(
                    "Sends a percentage of users to the new version, based on their user ID. A user stays on the new version as the percentage grows.");

    private static final Parameter<?> ROUTES = Parameter.texts("routes", "Routes")
            .help(
                    "Enter the routes to change as KIND/NAME or KIND/NAMESPACE/NAME, separated by commas. By default, the app's HTTPRoutes, GRPCRoutes and VirtualServices are changed. An Ingress is changed only if it is listed.");

    private static final Parameter<?> MIRROR = Parameter.integer("mirror", "Percentage of requests to mirror", 1, 100)
            .help(
                    "Enter a whole number from 1 to 100. The new version receives copies of this percentage of requests, and its responses are discarded. Mirrored requests have real side effects.");

    public static final StepSpec TRAFFIC = map("traffic", WEIGHTS, MATCH, USERS, MIRROR, ROUTES);

    private static final Parameter<?> REQUEST_NAME = Parameter.text("name", "Name")
            .required()
            .help("Enter only the name of the header, cookie or query parameter, without spaces or a colon.");

    private static final Parameter<?> REQUEST_VALUE = Parameter.text("value", "Value")
            .required()
            .help("Enter the exact value that the request must have, in printable ASCII characters.");

    /** The parts of one condition in {@code match}. */
    public static final StepSpec CONDITION = map(
            "condition",
            Parameter.choice("in", "Part of the request", RequestMatch.In.class)
                    .help("Whether the condition tests a header, a cookie or a query parameter."),
            REQUEST_NAME,
            REQUEST_VALUE);

    private static final Parameter<?> USER_ID_NAME = Parameter.text("name", "Name of the user ID")
            .required()
            .help(
                    "Enter only the name of the header, cookie or body field that contains the user ID, without spaces or a colon.");

    private static final Parameter<?> SHARE = Parameter.texts("share", "Percentage of users in each batch")
            .required()
            .help(
                    "Enter the percentage of users for each batch, separated by commas. Each percentage is a whole number from 0 to 100, and is not less than the previous one.");

    /** The keys of {@code users}. The key {@code by} consists of the parts {@code in} and {@code name}. */
    public static final StepSpec USER_SELECTION = map(
            "users",
            Parameter.choice("in", "Location of the user ID", UserIdLocation.class)
                    .help("The part of a request that contains the user ID. Only external proxies can read the body."),
            USER_ID_NAME,
            SHARE,
            Parameter.choice("ids", "Format of user IDs", UserIds.class)
                    .help(
                            "Select decimal for numbers, hexadecimal for IDs such as UUIDs, or text for other strings. Only external proxies support text."));

    private static final Parameter<?> CHART = Parameter.text("chart", "Chart")
            .required()
            .help(
                    "Enter a directory, an archive, REPOSITORY/NAME or an oci:// reference. {cluster} stands for the name of each cluster.");

    private static final Parameter<?> RELEASE = Parameter.text("release", "Helm release name")
            .ifAbsent("the name of the app")
            .help(
                    "Enter the name of the Helm release, in lowercase letters, digits, hyphens and dots. The default is the name of the app.");

    private static final Parameter<?> VALUES = Parameter.texts("values", "Values files")
            .help(
                    "Enter the paths of values files, separated by commas. {cluster} stands for the name of each cluster.");

    public static final Parameter<?> SET = Parameter.any("set", "Chart values")
            .help(
                    "Values that Helm receives with --set. Jenkins stores these values, so put secrets in a values file instead.");

    public static final Parameter<?> SET_STRING = Parameter.any("setString", "Chart values that stay strings")
            .help("Values that Helm receives with --set-string. Helm does not convert them to numbers or booleans.");

    /** The keys of {@code helm}. A plain string is the value of the first key. */
    public static final StepSpec HELM = map(
                    "helm",
                    CHART,
                    RELEASE,
                    Parameter.text("version", "Chart version")
                            .ifAbsent("the latest version")
                            .help("Version of a chart in a repository, which Helm receives with --version."),
                    Parameter.text("repo", "Chart repository URL")
                            .help("URL of the chart's repository, which Helm receives with --repo."),
                    VALUES,
                    SET,
                    SET_STRING,
                    Parameter.flag("reuseValues", "Reuse the values of the last release")
                            .help("Whether Helm runs with --reuse-values."),
                    Parameter.text("kubeContext", "Kubeconfig context")
                            .ifAbsent("the name of the cluster")
                            .help(
                                    "Context in the agent's kubeconfig. The default is the context with the cluster's name, or else the current context. {cluster} stands for the name of each cluster."),
                    Parameter.duration("timeout", "Helm timeout")
                            .byDefault(DeployTool.DEFAULT_TIMEOUT)
                            .help(
                                    "Enter the maximum time for one Helm command and its hooks, such as 90s or 10m. The minimum is 1s."))
            .first(VALUES, SET);

    private static final Parameter<?> VALUE_PATH = Parameter.text("path", "Path")
            .required()
            .help(
                    "Enter the path of the chart value, such as image.tag or args[0], without spaces, commas or equals signs.");

    private static final Parameter<?> VALUE = Parameter.text("value", "Value")
            .help(
                    "{cluster} stands for the name of each cluster. {image}, {repository}, {tag} and {digest} stand for the image of the release and its parts. To remove a value of the chart, enter null.");

    /** The parts of one entry in {@code set} or {@code setString}. */
    public static final StepSpec CHART_VALUE = map("chartValue", VALUE_PATH, VALUE);

    public static final Parameter<?> MEMBERS = Parameter.any("members", "Members")
            .required()
            .help(
                    "The apps that go through the batches together. Put an app in an earlier stage than the apps that need its new version.");

    /** A stage, which a Jenkinsfile writes as just the list of its members. */
    public static final StepSpec STAGE = map("stage", MEMBERS);

    /** The keys of a member that do not mean exactly the same as in {@code canaryBatch}. */
    public static final StepSpec MEMBER = map(
            "member",
            AppName.PARAMETER.help(
                    "Enter the name of the Deployment. For other kinds, write statefulset/NAME or daemonset/NAME."),
            CanaryBatchArgs.IMAGE.help(
                    "Enter the image to release, with a tag or digest. The image is optional if another field defines the new version."),
            CanaryBatchArgs.PROGRESS_DEADLINE
                    .ifAbsent("the group's progress deadline")
                    .help(
                            "Enter the maximum time to wait for the member's new pods to become ready, such as 90s or 10m."),
            CanaryBatchArgs.GITOPS,
            ROUTES);

    /** All maps that this class describes. */
    public static final List<StepSpec> ALL =
            List.of(TRAFFIC, CONDITION, USER_SELECTION, HELM, CHART_VALUE, STAGE, MEMBER);

    private static final Map<Parameter<?>, String> EXAMPLES = Map.ofEntries(
            Map.entry(WEIGHTS, "5, 20, 100"),
            Map.entry(MIRROR, "5"),
            Map.entry(ROUTES, "HTTPRoute/cart"),
            Map.entry(REQUEST_NAME, "X-Canary"),
            Map.entry(REQUEST_VALUE, "yes"),
            Map.entry(USER_ID_NAME, "X-User-Id"),
            Map.entry(SHARE, "1, 10, 100"),
            Map.entry(CHART, "charts/cart"),
            Map.entry(VALUES, "values.yaml, values-{cluster}.yaml"),
            Map.entry(VALUE_PATH, "image.tag"),
            Map.entry(VALUE, "{tag}"));

    private enum UserIdLocation {
        HEADER,
        COOKIE,
        BODY
    }

    private ArgumentKeys() {}

    private static StepSpec map(String name, Parameter<?>... keys) {
        return StepSpec.of(name, name).parameters(keys);
    }

    /** Returns a typical value of a key, or an empty string if there is no example. */
    public static String example(Parameter<?> key) {
        return EXAMPLES.getOrDefault(key, "");
    }

    /** Whether the key lists one percentage for each batch. */
    public static boolean isPerBatch(Parameter<?> key) {
        return key.equals(WEIGHTS) || key.equals(SHARE);
    }

    /** Returns the keys of {@code traffic} that a step accepts. */
    public static List<Parameter<?>> traffic(StepSpec step) {
        if (step.equals(CanaryBatchArgs.BLUE_GREEN)) {
            return List.of(MATCH, ROUTES);
        }
        return step.equals(ReleaseGroupArgs.SPEC) ? List.of(WEIGHTS, MATCH, USERS) : TRAFFIC.parameters();
    }

    /** Returns all keys of a member. Those that {@link #MEMBER} lacks are parameters of {@code canaryBatch}. */
    public static List<String> member() {
        return ReleaseGroupArgs.MEMBER_KEYS;
    }
}
