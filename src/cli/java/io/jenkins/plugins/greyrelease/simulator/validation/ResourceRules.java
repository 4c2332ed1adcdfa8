package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Validates resource requests and limits. */
final class ResourceRules {

    private static final Set<String> STANDARD = Set.of("cpu", "memory", "ephemeral-storage");

    private ResourceRules() {}

    static void check(ObjectProblems problems, String path, ResourceRequirements resources) {
        Map<String, Quantity> limits = Objects.requireNonNullElse(resources.getLimits(), Map.of());
        Map<String, Quantity> requests = Objects.requireNonNullElse(resources.getRequests(), Map.of());
        limits.forEach((name, amount) -> amount(problems, path + ".limits[" + name + "]", name, amount));
        requests.forEach((name, request) -> {
            amount(problems, path + ".requests[" + name + "]", name, request);
            Quantity limit = limits.get(name);
            boolean exact = !isOvercommittable(name);
            if (limit == null) {
                if (exact) {
                    problems.add(
                            path + ".limits", "Required value: Limit must be set for non overcommitable resources");
                }
                return;
            }
            int comparison = request.getNumericalAmount().compareTo(limit.getNumericalAmount());
            if (exact && comparison != 0) {
                problems.invalid(path + ".requests", request, "must be equal to " + name + " limit of " + limit);
            } else if (comparison > 0) {
                problems.invalid(
                        path + ".requests", request, "must be less than or equal to " + name + " limit of " + limit);
            }
        });
    }

    private static void amount(ObjectProblems problems, String field, String name, Quantity amount) {
        if (!name.contains("/") && !STANDARD.contains(name) && !name.startsWith("hugepages-")) {
            problems.invalid(field, name, "must be a standard resource for containers");
        }
        if (amount.getAmount().startsWith("-") && amount.getNumericalAmount().signum() < 0) {
            problems.invalid(field, amount, "must be greater than or equal to 0");
        }
    }

    /** Whether the resource can be overcommitted. Devices and huge pages cannot. */
    private static boolean isOvercommittable(String name) {
        return !name.startsWith("hugepages-") && (!name.contains("/") || name.contains("kubernetes.io/"));
    }
}
