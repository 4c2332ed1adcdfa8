package io.jenkins.plugins.greyrelease.release.decide;

import static io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind.FREEZE;
import static io.jenkins.plugins.greyrelease.release.ReleaseEvent.Kind.THAW;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.jenkins.plugins.greyrelease.hpa.AutoscalerFreeze;
import io.jenkins.plugins.greyrelease.hpa.Autoscalers;
import io.jenkins.plugins.greyrelease.hpa.FreezeState;
import io.jenkins.plugins.greyrelease.hpa.FreezeWrite;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.ReleaseEvent;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Stop;
import io.jenkins.plugins.greyrelease.release.action.RolloutAction.Wait;
import io.jenkins.plugins.greyrelease.release.snapshot.RolloutView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how a release treats the app's autoscaler. The release stays within the autoscaler's bounds, pauses
 * ("freezes") the autoscaler when necessary, and restores it afterwards.
 */
public final class AutoscalerDecision {
    /**
     * The time to wait after pausing an HPA. The HPA controller syncs every 15 s, so after this time the controller has
     * applied any scaling decision that it made before the pause.
     */
    static final Duration HPA_SYNC_WAIT = Duration.ofSeconds(16);

    private AutoscalerDecision() {}

    private static Autoscalers of(RolloutView view) {
        return Autoscalers.of(view.snapshot().autoscalers(), view.snapshot().scaledObjects(), List.of(), view.stable());
    }

    /** Returns the maximum number of pods, stable and canary together, that the autoscaler currently allows. */
    public static int max(RolloutView view) {
        return of(view) instanceof Autoscalers.Scaler scaler ? scaler.max() : Integer.MAX_VALUE;
    }

    /**
     * Returns the action that pauses the autoscaler. Returns empty if the autoscaler is already paused or the app has
     * no autoscaler.
     *
     * @param settle whether to wait until the autoscaler's last scaling decision has been applied
     */
    public static Optional<RolloutAction> freeze(RolloutView view, boolean settle) {
        Autoscalers found = of(view);
        if (found instanceof Autoscalers.Conflict conflict) {
            return Optional.of(new Stop("autoscalers", conflict.reason()));
        }
        if (!(found instanceof Autoscalers.Scaler scaler)) {
            return Optional.empty();
        }
        FreezeState state = scaler.state();
        if (state instanceof FreezeState.Edited edited) {
            return Optional.of(
                    new Stop(
                            "autoscaler",
                            named(scaler.kind(), scaler.object()) + " was modified while it was frozen by the release: "
                                    + String.join(", ", edited.changes())
                                    + ". Revert the modification to resume the release, or roll back. A rollback keeps the modification"));
        }
        Optional<String> holder = AutoscalerFreeze.frozenBy(scaler.object());
        if (holder.isPresent() && !holder.get().equals(view.settings().release())) {
            // Another release paused the autoscaler. That release is no longer in progress, because this release holds
            // the app's lock. Resume the autoscaler before pausing it for this release.
            return thaw(view);
        }
        Optional<RolloutAction> frozen = toAction(
                view,
                scaler.kind(),
                scaler.object(),
                scaler.freeze(view.settings().release()),
                FREEZE);
        return frozen.isPresent() || !settle ? frozen : settled(view);
    }

    private static Optional<RolloutAction> settled(RolloutView view) {
        Duration left = HPA_SYNC_WAIT.minus(view.idle());
        return left.isNegative() || left.isZero()
                ? Optional.empty()
                : Optional.of(new Wait("the last decision of the frozen autoscaler to take effect", left));
    }

    /** Whether the app has an autoscaler, paused or not. */
    public static boolean exists(RolloutView view) {
        return of(view) instanceof Autoscalers.Scaler;
    }

    /** Whether this release has paused an autoscaler of the app. */
    public static boolean frozen(RolloutView view) {
        return Stream.concat(view.snapshot().autoscalers().stream(), view.snapshot().scaledObjects().stream())
                .anyMatch(each -> AutoscalerFreeze.frozenBy(each)
                        .filter(view.settings().release()::equals)
                        .isPresent());
    }

    /** Returns the action that resumes a paused autoscaler, or empty if no autoscaler is paused. */
    public static Optional<RolloutAction> thaw(RolloutView view) {
        return Stream.concat(
                        view.snapshot().autoscalers().stream()
                                .map(hpa -> toAction(view, Kind.HPA, hpa, AutoscalerFreeze.thaw(hpa), THAW)),
                        view.snapshot().scaledObjects().stream()
                                .map(keda ->
                                        toAction(view, Kind.SCALED_OBJECT, keda, AutoscalerFreeze.thaw(keda), THAW)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<RolloutAction> toAction(
            RolloutView view, Kind<?> kind, HasMetadata object, FreezeWrite freezeWrite, ReleaseEvent.Kind eventKind) {
        if (freezeWrite instanceof FreezeWrite.Write write) {
            String kept = write.kept().isEmpty()
                    ? ""
                    : ", keeping the changes made while it was frozen: " + String.join(", ", write.kept());
            return Optional.of(new RolloutAction.Change<>(
                    kind,
                    view.settings().namespace(),
                    object.getMetadata().getName(),
                    write.patch(),
                    (eventKind == FREEZE ? "freezing " : "unfreezing ")
                            + named(kind, object)
                            + (eventKind == FREEZE
                                    ? ": autoscaling is suspended until the release unfreezes the autoscaler"
                                    : kept),
                    false,
                    eventKind));
        }
        return freezeWrite instanceof FreezeWrite.Refuse refuse
                ? Optional.of(new Stop("autoscaler", refuse.reason()))
                : Optional.empty();
    }

    private static String named(Kind<?> kind, HasMetadata object) {
        return kind.named(object.getMetadata().getName());
    }
}
