package io.jenkins.plugins.greyrelease.release.lockstep;

import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Write;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses among the actions of several workloads. */
public final class UrgentAction {

    private UrgentAction() {}

    /**
     * Returns the most urgent action, or the first if all workloads have reached their goal. A rejected write comes
     * after the other writes, so that one workload cannot block the rollback of the others.
     */
    public static RolloutAction of(List<RolloutAction> all, Predicate<Write> rejected) {
        RolloutAction chosen = Collections.min(all, Comparator.comparingInt(each -> rank(each, rejected)));
        if (!(chosen instanceof Wait wait)) {
            return chosen;
        }
        return new Wait(
                wait.message(),
                all.stream()
                        .flatMap(each -> each instanceof Wait other ? Stream.of(other.atMost()) : Stream.empty())
                        .filter(limit -> !limit.isZero())
                        .min(Comparator.naturalOrder())
                        .orElse(Duration.ZERO));
    }

    private static int rank(RolloutAction action, Predicate<Write> rejected) {
        if (action instanceof Stop stop) {
            return stop.takenOver() ? 0 : 4;
        }
        if (action instanceof Write write) {
            return rejected.test(write) ? 3 : 1;
        }
        if (action instanceof RolloutAction.Failed) {
            return 2;
        }
        return action instanceof Wait ? 5 : 6;
    }
}
