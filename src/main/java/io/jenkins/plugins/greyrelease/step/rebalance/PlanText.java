package io.jenkins.plugins.greyrelease.step.rebalance;

import io.jenkins.plugins.greyrelease.capacity.AmountText;
import io.jenkins.plugins.greyrelease.capacity.Amounts;
import java.util.ArrayList;
import java.util.List;

/** Describes a {@link Plan} for the log. */
final class PlanText {
    private static final int MAX_NAMES = 10;

    private PlanText() {}

    static List<String> of(Plan plan, ClusterState state, RebalancePolicy policy) {
        List<String> lines = new ArrayList<>();
        List<String> unmeasured = unmeasured(state, plan);
        if (!unmeasured.isEmpty()) {
            lines.add("warning: these nodes have no current metrics, so pods are moved neither from nor to them: "
                    + names(unmeasured));
        }
        List<String> overloaded = overloaded(plan, policy);
        lines.add("overloaded nodes: " + overloaded.size() + " of "
                + plan.before().keySet().stream().filter(policy::covers).count() + " (thresholds: CPU " + policy.cpu()
                + " %, memory " + policy.memory() + " %). Planned moves: "
                + plan.steps().size());
        for (String node : overloaded) {
            lines.add(node + ": " + load(plan.before().get(node).lowPercent()) + "; after the plan: "
                    + load(plan.after().get(node).lowPercent()));
            plan.steps().stream()
                    .map(Plan.Step::move)
                    .filter(move -> move.from().equals(node))
                    .forEach(move -> lines.add("  move " + move.pod().key() + " (CPU "
                            + AmountText.cpu(move.used().cpu()) + ", memory "
                            + AmountText.memory(move.used().memory()) + "); " + move.to() + " has room"));
            if (plan.stuck().containsKey(node)) {
                lines.add("  stays overloaded: " + plan.stuck().get(node));
            }
        }
        return lines;
    }

    static List<String> overloaded(Plan plan, RebalancePolicy policy) {
        return plan.before().keySet().stream()
                .filter(node -> policy.covers(node)
                        && policy.excess(plan.before().get(node).lowPercent()) >= 0)
                .toList();
    }

    static List<String> unmeasured(ClusterState state, Plan plan) {
        return state.nodes().stream()
                .map(node -> node.getMetadata().getName())
                .filter(node -> !plan.before().containsKey(node))
                .toList();
    }

    static String names(List<String> nodes) {
        return String.join(", ", nodes.subList(0, Math.min(MAX_NAMES, nodes.size())))
                + (nodes.size() > MAX_NAMES ? " and " + (nodes.size() - MAX_NAMES) + " more" : "");
    }

    private static String load(Amounts percent) {
        return "CPU " + (int) Math.max(0, percent.cpu()) + " %, memory " + (int) Math.max(0, percent.memory()) + " %";
    }
}
