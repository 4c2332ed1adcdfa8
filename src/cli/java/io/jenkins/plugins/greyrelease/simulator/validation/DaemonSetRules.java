package io.jenkins.plugins.greyrelease.simulator.validation;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.DaemonSetSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategy;
import java.util.List;

/** Validates the fields of a DaemonSet other than its selector and template. */
final class DaemonSetRules {
    private static final String UNAVAILABLE = "spec.updateStrategy.rollingUpdate.maxUnavailable";
    private static final String SURGE = "spec.updateStrategy.rollingUpdate.maxSurge";

    private DaemonSetRules() {}

    static void check(ObjectProblems problems, DaemonSetSpec spec) {
        problems.notNegative("spec.minReadySeconds", spec.getMinReadySeconds());
        problems.notNegative("spec.revisionHistoryLimit", spec.getRevisionHistoryLimit());
        DaemonSetUpdateStrategy strategy = spec.getUpdateStrategy();
        problems.supported("spec.updateStrategy", strategy.getType(), List.of("RollingUpdate", "OnDelete"));
        if (strategy.getType().equals("RollingUpdate")) {
            limits(
                    problems,
                    strategy.getRollingUpdate().getMaxUnavailable(),
                    strategy.getRollingUpdate().getMaxSurge());
        }
    }

    private static void limits(ObjectProblems problems, IntOrString unavailable, IntOrString surge) {
        PolicyRules.amount(problems, UNAVAILABLE, unavailable);
        PolicyRules.amount(problems, SURGE, surge);
        PolicyRules.atMost100Percent(problems, UNAVAILABLE, unavailable);
        PolicyRules.atMost100Percent(problems, SURGE, surge);
        if (WorkloadRules.isZero(unavailable) && WorkloadRules.isZero(surge)) {
            problems.add(UNAVAILABLE, "Required value: cannot be 0 when maxSurge is 0");
        } else if (!WorkloadRules.isZero(unavailable) && !WorkloadRules.isZero(surge)) {
            problems.invalid(SURGE, surge.getValue(), "may not be set when maxUnavailable is non-zero");
        }
    }
}
