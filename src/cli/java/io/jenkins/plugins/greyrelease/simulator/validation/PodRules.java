package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates a pod spec. Covers only the errors that are common in manifests. */
final class PodRules {

    private PodRules() {}

    static void check(ObjectProblems problems, String field, PodSpec spec) {
        if (spec == null) {
            problems.required(field);
            return;
        }
        if (spec.getContainers() == null || spec.getContainers().isEmpty()) {
            problems.required(field + ".containers");
            return;
        }
        problems.notNegative(field + ".terminationGracePeriodSeconds", spec.getTerminationGracePeriodSeconds());
        Long deadline = spec.getActiveDeadlineSeconds();
        if (deadline != null && (deadline < 1 || deadline > Integer.MAX_VALUE)) {
            problems.invalid(
                    field + ".activeDeadlineSeconds",
                    deadline,
                    "must be between 1 and " + Integer.MAX_VALUE + ", inclusive");
        }
        Set<String> volumes = VolumeRules.check(problems, field + ".volumes", spec.getVolumes());
        ContainerRules rules = new ContainerRules(problems, volumes, spec.getTerminationGracePeriodSeconds());
        Set<String> names = new HashSet<>();
        containers(problems, rules, names, field + ".containers", spec.getContainers());
        containers(problems, rules, names, field + ".initContainers", spec.getInitContainers());
        problems.supported(
                field + ".dnsPolicy",
                spec.getDnsPolicy(),
                List.of("ClusterFirst", "ClusterFirstWithHostNet", "Default", "None"));
        NameRules.labels(problems, field + ".nodeSelector", spec.getNodeSelector());
        if (spec.getServiceAccountName() != null && !NameRules.isSubdomain(spec.getServiceAccountName())) {
            problems.invalid(field + ".serviceAccountName", spec.getServiceAccountName(), NameRules.SUBDOMAIN_RULE);
        }
        tolerations(problems, field + ".tolerations", spec.getTolerations());
        spread(problems, field + ".topologySpreadConstraints", spec.getTopologySpreadConstraints());
    }

    private static void containers(
            ObjectProblems problems,
            ContainerRules rules,
            Set<String> names,
            String field,
            List<Container> containers) {
        boolean init = field.endsWith("initContainers");
        for (int i = 0; i < containers.size(); i++) {
            Container container = containers.get(i);
            String path = field + "[" + i + "]";
            rules.check(path, container);
            if (container.getName() != null && !names.add(container.getName())) {
                problems.duplicate(path + ".name", container.getName());
            }
            if (init && !"Always".equals(container.getRestartPolicy())) {
                rules.checkInitContainer(path, container);
            } else {
                rules.checkLongRunning(path, container);
            }
        }
    }

    private static void tolerations(ObjectProblems problems, String field, List<Toleration> tolerations) {
        for (int i = 0; i < tolerations.size(); i++) {
            Toleration each = tolerations.get(i);
            String path = field + "[" + i + "]";
            String operator = each.getOperator() == null ? "" : each.getOperator();
            boolean exists = operator.equals("Exists");
            if ((each.getKey() == null || each.getKey().isEmpty()) && !exists) {
                problems.invalid(
                        path + ".operator",
                        operator,
                        "operator must be Exists when `key` is empty, which means \"match all values and all keys\"");
            }
            if (exists && each.getValue() != null && !each.getValue().isEmpty()) {
                problems.invalid(
                        path + ".operator", each.getValue(), "value must be empty when `operator` is 'Exists'");
            }
            if (each.getTolerationSeconds() != null && !"NoExecute".equals(each.getEffect())) {
                problems.invalid(
                        path + ".effect",
                        each.getEffect() == null ? "" : each.getEffect(),
                        "effect must be 'NoExecute' when `tolerationSeconds` is set");
            }
            if (!operator.isEmpty()) {
                problems.supported(path + ".operator", operator, List.of("Equal", "Exists"));
            }
            if (each.getEffect() != null && !each.getEffect().isEmpty()) {
                problems.supported(
                        path + ".effect", each.getEffect(), List.of("NoSchedule", "PreferNoSchedule", "NoExecute"));
            }
        }
    }

    private static void spread(ObjectProblems problems, String field, List<TopologySpreadConstraint> constraints) {
        Set<String> kinds = new HashSet<>();
        for (int i = 0; i < constraints.size(); i++) {
            TopologySpreadConstraint each = constraints.get(i);
            String path = field + "[" + i + "]";
            int skew = each.getMaxSkew() == null ? 0 : each.getMaxSkew();
            if (skew <= 0) {
                problems.invalid(path + ".maxSkew", skew, "must be greater than zero");
            }
            if (each.getTopologyKey() == null || each.getTopologyKey().isEmpty()) {
                problems.add(path + ".topologyKey", "Required value: can not be empty");
            }
            problems.supported(
                    path + ".whenUnsatisfiable",
                    each.getWhenUnsatisfiable(),
                    List.of("DoNotSchedule", "ScheduleAnyway"));
            String kind = "{" + each.getTopologyKey() + ", " + each.getWhenUnsatisfiable() + "}";
            if (!kinds.add(kind)) {
                problems.duplicate(path + ".{topologyKey, whenUnsatisfiable}", kind);
            }
        }
    }
}
