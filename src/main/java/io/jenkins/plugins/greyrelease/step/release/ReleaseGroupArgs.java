package io.jenkins.plugins.greyrelease.step.release;

import static io.jenkins.plugins.greyrelease.step.CommonParameters.FAIL_ON_UNSTABLE;

import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.plan.BadArgumentsException;
import io.jenkins.plugins.greyrelease.release.GroupLayout;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.Capacity;
import io.jenkins.plugins.greyrelease.release.ReleaseSpec.OnFailure;
import io.jenkins.plugins.greyrelease.release.TrafficPolicy;
import io.jenkins.plugins.greyrelease.runtime.NamePatterns;
import io.jenkins.plugins.greyrelease.runtime.NameSuggestions;
import io.jenkins.plugins.greyrelease.step.AppName;
import io.jenkins.plugins.greyrelease.step.ArgumentReader;
import io.jenkins.plugins.greyrelease.step.CommonParameters;
import io.jenkins.plugins.greyrelease.step.Parameter;
import io.jenkins.plugins.greyrelease.step.StepSpec;
import io.jenkins.plugins.greyrelease.yaml.PlainValues;
import io.jenkins.plugins.greyrelease.yaml.YamlException;
import io.jenkins.plugins.greyrelease.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The validated arguments of {@code releaseGroup}.
 *
 * @param stages the arguments of each member, as if it had its own {@code canaryBatch} call
 */
public record ReleaseGroupArgs(
        String name,
        String namespace,
        List<String> clusters,
        List<List<CanaryBatchArgs>> stages,
        boolean failOnUnstable) {

    static final Parameter<String> NAME = Parameter.text("name", "Group name")
            .required()
            .help("Name of the group in logs, pages and the history.")
            .matching(NamePatterns.LABEL, NamePatterns.LABEL_ALLOWED);
    static final Parameter<Object> STAGES = Parameter.any("stages", "Stages")
            .required()
            .help(
                    "List of stages, in release order. Each stage is a list of members, and each member is a map with 'app' and its new version, such as [app: 'cart', image: 'cart:2']. The list can also be a string in YAML.");
    static final Parameter<OnFailure> ON_FAILURE = Parameter.choice(
                    "onFailure", "On failure", List.of(OnFailure.ROLLBACK, OnFailure.PAUSE))
            .help(
                    "Action if a check fails or the new pods of a member fail: 'rollback' (roll back all members) or 'pause' (wait for a user to decide). If a member is a StatefulSet, the default is 'pause'.");
    static final Parameter<Object> TRAFFIC = TrafficArgument.PARAMETER.help(
            "Traffic settings for the first member of each stage, as in canaryBatch. That member's routes mark the requests for its new version, and the routes of the other members follow the mark.");

    public static final StepSpec SPEC = StepSpec.of("releaseGroup", "release several apps as one")
            .help(
                    "Releases several apps in ordered stages, with one plan and one rollback. The members of a stage go through the same batches, and the step's block runs once after each batch.")
            .parameters(
                    NAME,
                    STAGES,
                    CommonParameters.NAMESPACE,
                    CommonParameters.CLUSTERS,
                    CanaryBatchArgs.BATCHES,
                    CanaryBatchArgs.PROGRESS_DEADLINE,
                    CanaryBatchArgs.SOAK,
                    ON_FAILURE,
                    FAIL_ON_UNSTABLE,
                    CommonParameters.NO_CHECK,
                    CanaryBatchArgs.ON_ABORT,
                    TRAFFIC,
                    CanaryBatchArgs.WITHOUT)
            .first(CommonParameters.NAMESPACE, CommonParameters.CLUSTERS, ON_FAILURE)
            .block(StepSpec.Block.REQUIRED);

    private static final String ROUTES = "routes";

    /** The keys of a member. All but {@link #ROUTES} are parameters of {@code canaryBatch}. */
    static final List<String> MEMBER_KEYS = List.of(
            "app",
            "image",
            "container",
            "manifests",
            "kustomize",
            "helm",
            "sharedConfig",
            "manifest",
            "config",
            "patch",
            "capacity",
            "maxSurge",
            "maxUnavailable",
            "minReadySeconds",
            "progressDeadline",
            "firstNodes",
            "topologyKey",
            "gitops",
            ROUTES);

    private static final String FORM = "must be a list of stages, each of which is a list of members, such as"
            + " [[[app: 'inventory', image: 'inventory:2']], [[app: 'cart', image: 'cart:2']]]";

    public ReleaseGroupArgs {
        clusters = List.copyOf(clusters);
        stages = stages.stream().map(List::copyOf).toList();
    }

    /** @throws BadArgumentsException listing all problems */
    public static ReleaseGroupArgs from(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        SPEC.parameters().forEach(reader::find);
        TrafficPolicy traffic = TrafficArgument.read(reader);
        if (traffic.mirror() > 0 || !traffic.routes().isEmpty()) {
            reader.problem(
                    TRAFFIC,
                    "cannot have the keys 'mirror' and 'routes' in a group. Set 'routes' for each member instead");
        }
        List<List<Map<String, Object>>> stages = stages(reader);
        reader.end();
        List<List<CanaryBatchArgs>> members = new ArrayList<>();
        for (List<Map<String, Object>> stage : stages) {
            members.add(stage.stream()
                    .flatMap(member -> member(reader, shared(reader, stages), member, member == stage.get(0)).stream())
                    .toList());
        }
        reader.end();
        return new ReleaseGroupArgs(
                reader.get(NAME),
                reader.get(CommonParameters.NAMESPACE),
                reader.get(CommonParameters.CLUSTERS),
                members,
                reader.get(FAIL_ON_UNSTABLE));
    }

    private static List<List<Map<String, Object>>> stages(ArgumentReader reader) {
        Object given = reader.value(STAGES);
        if (given instanceof CharSequence text) {
            try {
                given = YamlReader.one(text.toString()).map(PlainValues::of).orElse(List.of());
            } catch (YamlException e) {
                reader.problem(STAGES, "is not valid YAML: " + e.getMessage());
                return List.of();
            }
        }
        boolean isWellFormed = given instanceof List<?> all
                && !all.isEmpty()
                && all.stream()
                        .allMatch(stage -> stage instanceof List<?> members
                                && !members.isEmpty()
                                && members.stream().allMatch(Map.class::isInstance));
        if (!isWellFormed) {
            if (reader.has(STAGES)) {
                reader.problem(STAGES, FORM);
            }
            return List.of();
        }
        List<List<Map<String, Object>>> stages = ((List<?>) given)
                .stream()
                        .map(stage -> ((List<?>) stage)
                                .stream()
                                        .map(member -> keyed((Map<?, ?>) member))
                                        .toList())
                        .toList();
        checkNames(reader, stages.stream().flatMap(List::stream).toList());
        return stages;
    }

    private static Map<String, Object> keyed(Map<?, ?> member) {
        Map<String, Object> keyed = new LinkedHashMap<>();
        member.forEach((key, value) -> keyed.put(String.valueOf(key), value));
        return keyed;
    }

    private static AppName app(Map<String, Object> member) {
        return AppName.of(Objects.toString(member.get("app"), ""));
    }

    private static void checkNames(ArgumentReader reader, List<Map<String, Object>> members) {
        if (members.size() > GroupLayout.MAX_MEMBERS) {
            reader.problem(STAGES, "has " + members.size() + " members. The limit is " + GroupLayout.MAX_MEMBERS);
        }
        Set<String> seen = new HashSet<>();
        for (Map<String, Object> member : members) {
            String app = app(member).name();
            if (app.isEmpty()) {
                reader.problem(STAGES, "has a member without 'app'");
            } else if (!seen.add(app)) {
                reader.problem(STAGES, "lists the app " + app + " more than once");
            }
            member.keySet().stream()
                    .filter(key -> !MEMBER_KEYS.contains(key))
                    .forEach(key -> reader.problem("the member " + app + " has the unknown key '" + key + "'"
                            + NameSuggestions.hint(key, MEMBER_KEYS) + ". Valid keys: "
                            + String.join(", ", MEMBER_KEYS)));
            if (!String.valueOf(member.getOrDefault("gitops", "handled")).matches("handled|refuse")) {
                reader.problem(
                        "the member " + app
                                + " can only set 'gitops' to 'handled' or 'refuse'. A commit cannot be rolled back stage by stage");
            }
            if (member.containsKey(ROUTES) && !reader.has(TRAFFIC)) {
                reader.problem("the member " + app + " sets 'routes', which is only valid if the group has 'traffic'");
            }
        }
    }

    /** Returns the arguments that all members have in common. */
    private static Map<String, Object> shared(ArgumentReader reader, List<List<Map<String, Object>>> stages) {
        Map<String, Object> shared = new LinkedHashMap<>();
        if (stages.stream().flatMap(List::stream).anyMatch(member -> app(member).kind() == WorkloadKind.STATEFUL_SET)) {
            shared.putAll(Map.of(ON_FAILURE.name(), "pause", CanaryBatchArgs.ON_ABORT.name(), "pause"));
        }
        SPEC.parameters().stream()
                .filter(each -> each != NAME && each != STAGES && reader.has(each))
                .forEach(each -> shared.put(each.name(), reader.value(each)));
        return shared;
    }

    private static Optional<CanaryBatchArgs> member(
            ArgumentReader reader, Map<String, Object> shared, Map<String, Object> own, boolean isFirst) {
        Map<String, Object> all = new LinkedHashMap<>(shared);
        all.putAll(own);
        Object routes = all.remove(ROUTES);
        try {
            CanaryBatchArgs args = CanaryBatchArgs.from(all);
            if (!args.traffic().setsRoutes()) {
                return Optional.of(args);
            }
            if (!args.limits().capacity().isAutomatic() && args.limits().capacity() != Capacity.SURGE) {
                reader.problem(
                        "the member " + args.app()
                                + " cannot set 'capacity' to 'replace' in a group with 'traffic', because both versions must be able to serve all requests");
            }
            all.put(TRAFFIC.name(), routes == null ? "pods" : Map.of(ROUTES, routes));
            List<String> names = CanaryBatchArgs.from(all).traffic().routes();
            String lane = reader.get(NAME);
            return Optional.of(
                    args.with(isFirst ? args.traffic().marking(lane, names) : TrafficPolicy.following(lane, names)));
        } catch (BadArgumentsException e) {
            reader.problem(
                    "the member " + app(own).name() + ": " + e.getMessage().replaceFirst("^canaryBatch: ", ""));
            return Optional.empty();
        }
    }

    public List<CanaryBatchArgs> members() {
        return stages.stream().flatMap(List::stream).toList();
    }

    public GroupLayout layout() {
        return new GroupLayout(
                name,
                stages.stream()
                        .map(stage -> stage.stream()
                                .map(each -> each.appName().toString())
                                .toList())
                        .toList());
    }

    /** Returns the layout of valid arguments, for callers that have only stored them. */
    public static GroupLayout layoutOf(Map<String, Object> given) {
        ArgumentReader reader = new ArgumentReader(SPEC, given);
        return new GroupLayout(
                reader.get(NAME),
                stages(reader).stream()
                        .map(stage ->
                                stage.stream().map(each -> app(each).toString()).toList())
                        .toList());
    }

    /** Returns valid arguments with each member changed, in order. */
    public static Map<String, Object> withMembers(
            Map<String, Object> given, UnaryOperator<Map<String, Object>> change) {
        Map<String, Object> changed = new LinkedHashMap<>(given);
        changed.put(
                STAGES.name(),
                stages(new ArgumentReader(SPEC, given)).stream()
                        .map(stage -> stage.stream().map(change).toList())
                        .toList());
        return changed;
    }
}
