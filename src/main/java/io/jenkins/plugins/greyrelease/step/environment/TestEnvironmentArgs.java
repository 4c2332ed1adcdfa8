package io.jenkins.plugins.greyrelease.step.environment;

import io.jenkins.plugins.greyrelease.deploy.HelmChart;
import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import io.jenkins.plugins.greyrelease.kube.fleet.FleetMember;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.runtime.Printable;
import io.jenkins.plugins.greyrelease.step.Argument;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.ClusterChoice;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.RefusedException;
import io.jenkins.plugins.greyrelease.step.RunningTask;
import io.jenkins.plugins.greyrelease.step.StepEnvironment;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.step.StepTask;
import io.jenkins.plugins.greyrelease.step.TaskRunner;
import io.jenkins.plugins.greyrelease.step.release.ToolArgument;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The arguments of {@code testEnvironment}.
 *
 * @param branch separates the environments of one job; can be empty
 * @param keep zero to delete the environment when the step ends
 */
public record TestEnvironmentArgs(
        String cluster,
        String base,
        String branch,
        Changes changes,
        Dependencies dependencies,
        Duration keep,
        Duration timeout)
        implements StepTask {

    private static final int MAX_BRANCH_LENGTH = 255;
    private static final Pattern IMAGE_KEY = Pattern.compile(NamePatterns.NAME + "(?:/" + NamePatterns.LABEL + ")?");

    static final Parameter<String> CLUSTER = Parameter.text("cluster", "Cluster")
            .required()
            .help("Name of the cluster. An administrator must have allowed test environments in it.");

    static final Parameter<String> BASE = Parameter.text("base", "Base namespace")
            .required()
            .help("Namespace that runs the unchanged services.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);

    static final Parameter<String> BRANCH = Parameter.text("branch", "Branch")
            .ifAbsent("one environment for the job")
            .help("Name of the branch. Builds of the same job, branch and base use the same environment.")
            .check(
                    text -> text.length() <= MAX_BRANCH_LENGTH
                            && Printable.line(text).equals(text),
                    "must be one line of at most " + MAX_BRANCH_LENGTH + " characters");

    static final Parameter<Map<String, String>> IMAGES = Parameter.any("images", "Changed images")
            .help(
                    "The branch's image for each changed workload, as a map such as [cart: 'shop/cart:pr-7']. To choose a"
                            + " container, use a key such as 'cart/server'. In a form, write: cart=shop/cart:pr-7, web=shop/web:pr-7.")
            .parsedBy(TestEnvironmentArgs::images);

    static final Parameter<List<String>> MANIFESTS = Parameter.paths("manifests", "Manifest directory")
            .help("Directory or file with the branch's Kubernetes objects, or a list of directories and files."
                    + " They replace the base's objects of the same name.");

    static final Parameter<Object> HELM = Parameter.any("helm", "Helm chart")
            .help(
                    "Chart that is rendered with helm template and applied like 'manifests', as a map with the keys chart,"
                            + " release, version, repo, values, set, setString and timeout. Requires Helm on the machine that has the workspace.");

    static final Parameter<Mode> DEPENDENCIES = Parameter.choice("dependencies", "Dependencies", Mode.class)
            .help("Treatment of the services that the environment calls: 'share' (use the base's pods and data) or"
                    + " 'copy' (run one replica in the environment).");

    static final Parameter<List<String>> COPY = Parameter.texts("copy", "Services to copy")
            .help("Services or workloads that run in the environment, even if no call to them is found.");

    static final Parameter<List<String>> SHARE = Parameter.texts("share", "Services to share")
            .help("Services that resolve to the base, even if no call to them is found.");

    static final Parameter<Duration> KEEP = Parameter.duration("keep", "Time to keep the environment")
            .ifAbsent("delete it after the block")
            .help(
                    "Time for which the environment remains after the step, even if the step fails. Required without a block.");

    static final Parameter<Duration> TIMEOUT = Parameter.duration("timeout", "Timeout")
            .byDefault("10m")
            .help("Maximum time to wait for the environment to become ready.")
            .check(time -> !time.isZero() && time.compareTo(Duration.ofDays(1)) <= 0, "must be from 1s to 1d");

    public static final StepSpec SPEC = StepSpec.of("testEnvironment", "create a test environment")
            .help("Runs a branch's changed services and their callers in a namespace of their own, and passes their"
                    + " addresses to the block. Other services are shared with a base namespace, or copied.")
            .parameters(CLUSTER, BASE, BRANCH, IMAGES, MANIFESTS, HELM, DEPENDENCIES, COPY, SHARE, KEEP, TIMEOUT)
            .first(BRANCH, IMAGES, KEEP)
            .block(StepSpec.Block.OPTIONAL);

    enum Mode {
        SHARE,
        COPY
    }

    /** @param images by the name of a workload, optionally followed by a slash and the name of a container */
    public record Changes(Map<String, String> images, List<String> manifests, Optional<HelmChart> chart) {}

    /** @param copiesAll whether a dependency that is in neither list is copied */
    public record Dependencies(boolean copiesAll, List<String> copy, List<String> share) {}

    /**
     * Parses the step's arguments, given by parameter name.
     *
     * @throws io.jenkins.plugins.greyrelease.plan.BadArgumentsException listing all problems
     */
    public static TestEnvironmentArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        String base = reader.get(BASE);
        TestEnvironmentArgs args = new TestEnvironmentArgs(
                reader.get(CLUSTER),
                base,
                reader.get(BRANCH),
                new Changes(
                        reader.get(IMAGES),
                        reader.get(MANIFESTS),
                        reader.has(HELM) ? Optional.of(ToolArgument.chartToRender(reader, base)) : Optional.empty()),
                new Dependencies(reader.get(DEPENDENCIES) == Mode.COPY, reader.get(COPY), reader.get(SHARE)),
                reader.get(KEEP),
                reader.get(TIMEOUT));
        if (Stream.of(IMAGES, MANIFESTS, HELM).noneMatch(reader::has)) {
            reader.problem(IMAGES, "is required, unless {0} or {1} supplies the changed services", MANIFESTS, HELM);
        }
        if (!Collections.disjoint(
                args.dependencies().copy(), args.dependencies().share())) {
            reader.misplaced(SHARE, "lists a Service that {0} also lists. Remove it from one list", COPY);
        }
        reader.end();
        return args;
    }

    private static Map<String, String> images(Argument argument) {
        Map<String, String> images = new TreeMap<>();
        if (argument.value() instanceof Map<?, ?> map) {
            map.forEach((key, image) ->
                    images.put(String.valueOf(key), Objects.toString(image, "").strip()));
        } else {
            argument.text().stream()
                    .flatMap(text -> Stream.of(text.split(",")))
                    .map(pair -> pair.split("=", 2))
                    .forEach(pair ->
                            images.merge(pair[0].strip(), pair.length > 1 ? pair[1].strip() : "", (a, b) -> ""));
        }
        boolean isValid = images.entrySet().stream()
                .allMatch(each -> IMAGE_KEY.matcher(each.getKey()).matches()
                        && NamePatterns.IMAGE.matcher(each.getValue()).matches());
        if (!isValid) {
            argument.bad(
                    "must give one image for each workload, such as [cart: 'shop/cart:pr-7'] or 'cart=shop/cart:pr-7'");
        }
        return images;
    }

    /** The folder's rules apply to the base. The environment's namespace belongs to the job. */
    @Override
    public String namespace() {
        return base;
    }

    @Override
    public Optional<String> app() {
        return Optional.empty();
    }

    @Override
    public List<String> clusters() {
        return List.of(cluster);
    }

    @Override
    public CompletableFuture<List<FleetMember>> members(Fleet fleet) {
        List<FleetMember> members = fleet.select(clusters());
        if (members.size() != 1) {
            throw new RefusedException("'" + cluster + "' selects several clusters. Set 'cluster' to the name of one");
        }
        return CompletableFuture.completedFuture(ClusterChoice.allowing(members, base));
    }

    @Override
    public RunningTask run(StepEnvironment host, List<FleetMember> members, TaskRunner.Rules rules) {
        String name = members.get(0).name();
        Environments environments = Environments.in(members.get(0))
                .orElseThrow(
                        () -> new RefusedException(
                                "cluster " + name + " does not allow test environments. If it is a"
                                        + " test cluster, ask an administrator to add 'testEnvironments' to its settings. Nothing was changed"));
        Duration maxKeep = environments.settings().maxKeep();
        if (keep.compareTo(maxKeep) > 0) {
            throw new RefusedException("cluster " + name + " keeps an environment for at most "
                    + Durations.shown(maxKeep) + ". Lower 'keep'. Nothing was changed");
        }
        if (keep.isZero() && !host.hasBlock()) {
            throw new RefusedException(
                    "testEnvironment would delete the environment immediately. Add a block, or set 'keep'. Nothing was changed");
        }
        return new TestEnvironmentRun(host, this, environments);
    }
}
