package io.jenkins.plugins.greyrelease.step.disruption;

import io.jenkins.plugins.greyrelease.disruption.budget.BudgetFinding;
import io.jenkins.plugins.greyrelease.disruption.budget.BudgetReview;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The result of {@code pdbGuard}. */
final class PdbGuardReport {
    private static final int MAX_LINES = 10;

    private PdbGuardReport() {}

    /** Returns one line for each unresolved finding that causes the step to fail. */
    static List<String> failing(PdbGuardArgs args, Map<String, BudgetReview> reviews) {
        List<String> failing = new ArrayList<>();
        reviews.forEach((cluster, review) -> remaining(args, review).stream()
                .filter(finding -> args.failOn().contains(finding.severity()))
                .forEach(finding -> failing.add("cluster " + cluster + ": " + finding.describe())));
        return failing;
    }

    private static List<BudgetFinding> remaining(PdbGuardArgs args, BudgetReview review) {
        return args.fix() ? review.left() : review.findings();
    }

    /** Joins the lines into one message. Returns an empty string for an empty list. */
    static String summary(List<String> lines) {
        String shown = String.join("\n", lines.subList(0, Math.min(lines.size(), MAX_LINES)));
        return lines.size() > MAX_LINES ? shown + "\nand " + (lines.size() - MAX_LINES) + " more (see the log)" : shown;
    }

    /** Builds the step's return value. */
    static Map<String, Object> map(
            PdbGuardArgs args, Map<String, BudgetReview> reviews, Map<String, List<String>> done) {
        List<Map<String, Object>> clusters = new ArrayList<>();
        reviews.forEach((name, review) -> {
            Map<String, Object> cluster = new LinkedHashMap<>();
            cluster.put("cluster", name);
            boolean isStatefulSet = args.kind() == WorkloadKind.STATEFUL_SET;
            cluster.put("deployments", isStatefulSet ? 0 : review.apps());
            if (isStatefulSet) {
                cluster.put("statefulSets", review.apps());
            }
            cluster.put("changed", List.copyOf(done.getOrDefault(name, List.of())));
            cluster.put(
                    "findings",
                    remaining(args, review).stream().map(PdbGuardReport::map).toList());
            clusters.add(cluster);
        });
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("namespace", args.namespace());
        map.put("ok", clusters.stream().allMatch(each -> ((List<?>) each.get("findings")).isEmpty()));
        map.put("clusters", clusters);
        return map;
    }

    private static Map<String, Object> map(BudgetFinding finding) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("flaw", finding.severity().name().toLowerCase(Locale.ROOT));
        map.put("apps", finding.apps());
        map.put("budgets", finding.budgets());
        map.put("problem", finding.problem());
        map.put("advice", finding.advice());
        return map;
    }
}
