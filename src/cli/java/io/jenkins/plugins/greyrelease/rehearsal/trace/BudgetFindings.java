package io.jenkins.plugins.greyrelease.rehearsal.trace;

import io.jenkins.plugins.greyrelease.picture.PodSample;
import io.jenkins.plugins.greyrelease.rehearsal.trace.Finding.Severity;
import io.jenkins.plugins.greyrelease.runtime.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reports the periods in which PodDisruptionBudgets would have blocked a node drain. */
final class BudgetFindings {
    /**
     * If evictions are blocked for less than this time, the finding's severity is only INFO. A drain retries every few
     * seconds, so a short blocked period causes little delay.
     */
    private static final Duration SHORT = Duration.ofMinutes(1);
    /**
     * The retry interval of {@code kubectl drain}. A blocked period that is shorter than this interval does not delay a
     * drain.
     */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private final Trace trace;
    private final Map<String, List<BudgetSpan>> always = new LinkedHashMap<>();
    private final Map<String, List<BudgetSpan>> sometimes = new LinkedHashMap<>();

    private BudgetFindings(Trace trace) {
        this.trace = trace;
        for (BudgetSpan budget : trace.budgets()) {
            if (budget.blocks().stream().anyMatch(block -> block.lasted().compareTo(RETRY_INTERVAL) >= 0)) {
                Map<String, List<BudgetSpan>> where = blocksInSteadyState(budget) ? always : sometimes;
                where.computeIfAbsent(
                                budget.app() + " " + budget.name() + " " + budget.terms(), key -> new ArrayList<>())
                        .add(budget);
            }
        }
    }

    /**
     * Returns one finding for each PodDisruptionBudget, combined across clusters. Also returns one finding for each app
     * that has no PodDisruptionBudget.
     */
    static List<Finding> of(Trace trace) {
        if (!trace.rehearsed()) {
            return List.of();
        }
        BudgetFindings findings = new BudgetFindings(trace);
        List<Finding> all = new ArrayList<>();
        findings.always.values().forEach(budgets -> all.add(always(budgets)));
        findings.sometimes.values().forEach(budgets -> all.add(sometimes(budgets)));
        if (all.isEmpty() && !trace.budgets().isEmpty()) {
            all.add(new Finding(Severity.GOOD, "No PodDisruptionBudget would have delayed a node drain."));
        }
        findings.missing(all);
        return all;
    }

    /**
     * Whether the PodDisruptionBudget blocks evictions even when the app has exactly its desired number of pods and all
     * of them are ready. In that case, the release is not the cause.
     */
    private boolean blocksInSteadyState(BudgetSpan budget) {
        List<PodSample> samples = trace.samplesOf(budget.cluster(), budget.app());
        for (int i = 0; i < samples.size(); i++) {
            PodSample sample = samples.get(i);
            Duration until = i + 1 < samples.size() ? samples.get(i + 1).at() : trace.length();
            boolean isSteady = sample.pods() == sample.desired() && sample.ready() == sample.desired();
            if (isSteady && budget.blocks().stream().anyMatch(block -> overlap(block, sample.at(), until))) {
                return true;
            }
        }
        return false;
    }

    private static boolean overlap(BudgetSpan.Block block, Duration from, Duration until) {
        Duration start = block.from().compareTo(from) > 0 ? block.from() : from;
        Duration end = block.until().compareTo(until) < 0 ? block.until() : until;
        return end.minus(start).compareTo(RETRY_INTERVAL) > 0;
    }

    private static Finding always(List<BudgetSpan> budgets) {
        return new Finding(
                Severity.WARNING,
                named(budgets.get(0)) + " does not allow any pod of "
                        + budgets.get(0).app() + " to be evicted in "
                        + Enumerations.describe(
                                budgets.stream().map(BudgetSpan::cluster).toList())
                        + ", even when all pods are ready. Node drains will be"
                        + " blocked until you change the PodDisruptionBudget.");
    }

    private static Finding sometimes(List<BudgetSpan> budgets) {
        boolean isShort =
                budgets.stream().allMatch(budget -> budget.longest().lasted().compareTo(SHORT) < 0);
        String where = Enumerations.describe(budgets.stream()
                .map(budget -> budget.cluster() + " for " + Durations.describe(budget.blocked()) + longest(budget))
                .toList());
        return new Finding(
                isShort ? Severity.INFO : Severity.WARNING,
                named(budgets.get(0)) + " would have blocked a node drain in " + where + ". No pod of "
                        + budgets.get(0).app() + " could be evicted while new pods were starting.");
    }

    private static String longest(BudgetSpan budget) {
        BudgetSpan.Block longest = budget.longest();
        return budget.blocks().size() == 1
                ? " starting at " + Durations.clock(longest.from())
                : " in total (longest period: " + Durations.describe(longest.lasted()) + ", starting at "
                        + Durations.clock(longest.from()) + ")";
    }

    private static String named(BudgetSpan budget) {
        return "PodDisruptionBudget " + budget.name() + " (" + budget.terms() + ")";
    }

    private void missing(List<Finding> all) {
        Map<String, Set<String>> without = new LinkedHashMap<>();
        for (String cluster : trace.clusters()) {
            for (String app : trace.appsIn(cluster)) {
                if (!trace.simulation().daemonSets().contains(app)
                        && trace.budgets().stream()
                                .noneMatch(each -> each.cluster().equals(cluster)
                                        && each.app().equals(app))) {
                    without.computeIfAbsent(app, key -> new TreeSet<>()).add(cluster);
                }
            }
        }
        without.forEach((app, clusters) -> all.add(new Finding(
                Severity.INFO,
                "No PodDisruptionBudget covers " + app + " in " + Enumerations.describe(List.copyOf(clusters))
                        + ". A node drain could evict many of the app's pods at once.")));
    }
}
