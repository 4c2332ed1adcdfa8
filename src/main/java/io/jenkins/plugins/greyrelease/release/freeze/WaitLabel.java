package io.jenkins.plugins.greyrelease.release.freeze;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.manifest.WorkloadKind;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.WorkloadEdit;
import io.jenkins.plugins.greyrelease.release.snapshot.AppObjects;
import io.jenkins.plugins.greyrelease.release.state.ReleaseLabels;
import io.jenkins.plugins.greyrelease.release.state.Workloads;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides the writes that set and remove {@link ReleaseLabels#AWAITS_FREEZE} in one cluster. Performs no I/O.
 *
 * @param workloads the workloads that the release has locked
 */
public record WaitLabel(String release, List<HasMetadata> workloads) {

    /** @param followers the other workloads of the release, which a failover moves as apps of their own */
    public static WaitLabel of(String release, AppObjects app, List<AppObjects> followers) {
        return new WaitLabel(
                release,
                Stream.concat(Stream.of(app), followers.stream())
                        .<HasMetadata>flatMap(each -> each.stable().stream())
                        .filter(each -> isLockedBy(release, each))
                        .toList());
    }

    public static boolean isOn(HasMetadata workload) {
        return !Workloads.label(workload, ReleaseLabels.AWAITS_FREEZE).isEmpty();
    }

    public boolean isSet() {
        return workloads.stream().anyMatch(WaitLabel::isOn);
    }

    /** Whether a command has arrived. It might be the rollback that a failover has requested because of the label. */
    public boolean hasPendingCommand() {
        return workloads.stream()
                .anyMatch(each -> !Workloads.label(each, ReleaseLabels.ASKED).isEmpty());
    }

    /**
     * Returns the action to execute instead of {@code action}. The label never delays another write. It becomes part of
     * a write to a locked workload, or is written when the release has nothing else to do.
     *
     * @param rejected tests whether the API server has permanently rejected a write
     */
    public RolloutAction apply(boolean isWanted, RolloutAction action, Predicate<RolloutAction.Write> rejected) {
        if (action instanceof RolloutAction.Update<?> update) {
            return isLockedBy(release, update.object()) && isOn(update.object()) != isWanted
                    ? with(update, isWanted)
                    : action;
        }
        if (!(action instanceof RolloutAction.Wait || action instanceof RolloutAction.Reached)) {
            return action;
        }
        return workloads.stream()
                .filter(each -> isOn(each) != isWanted)
                .map(each -> edit(each, isWanted)
                        .write("recording on " + Workloads.named(each) + " that release " + release
                                + (isWanted ? " is held up by a freeze" : " is no longer held up by a freeze")))
                .filter(rejected.negate())
                .map(RolloutAction.class::cast)
                .findFirst()
                .orElse(action);
    }

    private static RolloutAction with(RolloutAction.Update<?> update, boolean isWanted) {
        return new RolloutAction.Update<>(
                kind(update.object()),
                update.observed(),
                edit(update.object(), isWanted).edited(),
                update.message(),
                update.needsLiveRead(),
                update.eventKind(),
                update.last());
    }

    private static WorkloadEdit edit(HasMetadata workload, boolean isWanted) {
        WorkloadEdit edit = new WorkloadEdit(kind(workload), workload);
        return isWanted ? edit.label(ReleaseLabels.AWAITS_FREEZE, "true") : edit.without(ReleaseLabels.AWAITS_FREEZE);
    }

    private static Kind<HasMetadata> kind(HasMetadata workload) {
        return WorkloadKind.of(workload).orElseThrow().kind();
    }

    private static boolean isLockedBy(String release, HasMetadata object) {
        return WorkloadKind.of(object).isPresent()
                && !Workloads.isCanary(object)
                && Workloads.label(object, ReleaseLabels.RELEASE).equals(release);
    }
}
