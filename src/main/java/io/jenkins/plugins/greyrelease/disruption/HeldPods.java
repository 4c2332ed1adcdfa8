package io.jenkins.plugins.greyrelease.disruption;

import io.fabric8.kubernetes.api.model.Pod;
import io.jenkins.plugins.greyrelease.disruption.budget.Budget;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Logs what a stalled drain is waiting for and since when: after a few seconds, and then every five minutes. There is
 * one line per app, regardless of how many nodes are involved.
 *
 * <p>Runs on the maintenance's serial executor.
 */
final class HeldPods {
    /** The typical startup time of a replacement pod. */
    private static final Duration STARTS = Duration.ofSeconds(20);

    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration AGAIN = Duration.ofMinutes(5);

    private final DrainContext setting;
    private final Map<String, Held> apps = new HashMap<>();

    /**
     * The state of a waiting app.
     *
     * @param evicted the number of evicted pods so far; an increase counts as progress
     * @param said whether a line has been logged
     * @param next the time of the next line if there is no progress
     */
    private record Held(Instant since, int evicted, boolean said, Duration next) {}

    HeldPods(DrainContext setting) {
        this.setting = setting;
    }

    /**
     * Updates the state of one app.
     *
     * @param waiting the app's pods on the round's nodes
     * @param drain provides the reason why they remain
     * @param lacking a description of the app's missing pods, or null if none are missing
     */
    void look(DrainSnapshot objects, String app, List<Pod> waiting, AppDrain drain, String lacking) {
        List<Pod> held =
                waiting.stream().filter(each -> !DrainedPods.leaving(each)).toList();
        if (!held.isEmpty() && !drain.standing().isEmpty()) {
            look(app, drain.total(), FIRST, () -> words(objects, held) + " (" + drain.standing() + ")");
        } else if (waiting.isEmpty() && lacking != null) {
            look(app, drain.total(), STARTS, () -> lacking + "; the pods in place of those evicted do not serve yet");
        } else {
            apps.remove(app);
        }
    }

    private void look(String app, int evicted, Duration first, Supplier<String> what) {
        Duration now = setting.elapsed();
        Held known = apps.get(app);
        if (known == null || known.evicted() != evicted) {
            boolean said = known != null && known.said();
            Duration next = now.plus(first);
            next = said && known.next().compareTo(next) > 0 ? known.next() : next;
            apps.put(app, new Held(setting.scheduler().now(), evicted, said, next));
            setting.lookAfter(next.minus(now));
        } else if (now.compareTo(known.next()) >= 0) {
            setting.log("waits since " + known.since().truncatedTo(ChronoUnit.SECONDS) + ": " + what.get());
            apps.put(app, new Held(known.since(), evicted, true, now.plus(AGAIN)));
            setting.lookAfter(AGAIN);
        }
    }

    private static String words(DrainSnapshot objects, List<Pod> held) {
        List<String> budgets =
                objects.budgets().over(held.get(0)).stream().map(Budget::name).toList();
        List<String> pods = held.stream()
                .map(each -> DrainedPods.name(each) + " on " + DrainedPods.node(each))
                .toList();
        return (budgets.isEmpty() ? "" : "disruption budget " + String.join(", ", budgets) + " holds ")
                + (pods.size() == 1 ? "pod " : "pods ")
                + GroupedLines.of(pods);
    }
}
