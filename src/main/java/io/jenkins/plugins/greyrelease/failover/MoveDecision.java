package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.MoveStep.Cause;
import io.jenkins.plugins.greyrelease.failover.MoveStep.End;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Ending;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Purpose;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Wait;
import io.jenkins.plugins.greyrelease.failover.MoveStep.Write;
import io.jenkins.plugins.greyrelease.failover.Transfer.Scope;
import io.jenkins.plugins.greyrelease.kube.Kind;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import io.jenkins.plugins.greyrelease.runtime.CountText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Decides the next step in moving one app, based on a fresh read of its clusters. Performs no I/O.
 *
 * <p>The pods being moved must always run in at least one cluster. That is hard to guarantee, because no write is
 * atomic across two clusters, two failover runs might move the pods in opposite directions, and the app's Lease might
 * be missing or might expire during a slow write.
 *
 * <p>A run therefore first writes a <em>claim</em>, which is a label on the Deployment in the cluster that the run is
 * moving the pods to. The run scales down the source cluster only after a single read has shown its own claim in the
 * target and no claim in the source. The scale-down is conditional on the resourceVersion from that read.
 *
 * <p>A run in the opposite direction must write its claim to the same Deployment that the first run scales down. If
 * that claim is written first, the scale-down fails with a conflict. If the scale-down is written first, the opposite
 * run starts the pods again.
 */
record MoveDecision(AppKey app, List<Transfer> transfers, FailoverRank rank, MoveView view) {
    /**
     * Returns the next step of the move. Use this method until the source clusters have been scaled down.
     *
     * @param placed the accumulated results of {@link #placed} from earlier reads and writes
     * @param isHoldOver whether traffic has been switched and the new pods have since then been available for the
     *     {@code hold} duration
     * @param isLockedOut whether another process holds one of the app's Leases
     */
    MoveStep next(Set<String> placed, boolean isHoldOver, boolean isLockedOut) {
        return first(transfer -> overtaken(transfer, placed))
                .map(end -> first(this::withdraw).orElse(end))
                .or(this::release)
                .or(() -> first(transfer -> takeOver(transfer, isLockedOut)))
                .or(() -> first(this::receive))
                .or(() -> first(this::keepPods))
                .or(() -> first(this::waitForPods))
                .or(() -> isHoldOver
                        ? first(this::give)
                        : Optional.of(new Wait(
                                Cause.HOLD, "the app keeps running in both clusters until the hold period ends")))
                .orElseGet(this::cleanUp);
    }

    /** Returns the next cleanup step. Use this method after the source clusters have been scaled down. */
    MoveStep cleanUp() {
        for (AppSite site : view.sites().values()) {
            Placement state = site.recorded();
            Placement clean = state.withoutClaims((home, claim) -> !claim.isAfter(rank));
            // Remove the claim label last. If this run is killed during the cleanup, the next run can tell from the
            // label that the move is unfinished.
            Optional<MoveStep> step = minimum(Purpose.CLEAN_UP, site, clean);
            if (step.isEmpty() && !clean.equals(state)) {
                step = Optional.of(write(Purpose.CLEAN_UP, site, clean, site.replicas()));
            }
            if (step.isPresent()) {
                return release().orElse(step.get());
            }
        }
        boolean isOpen = transfers.stream().anyMatch(transfer -> transfer.scope() == Scope.GIVER_OFF);
        return new End(isOpen ? Ending.OPEN : Ending.DONE, "");
    }

    /**
     * Returns a key for each group of pods that this run has already recorded in a target cluster. A key consists of
     * the target cluster and the pods' home cluster.
     */
    Set<String> placed() {
        Set<String> placed = new TreeSet<>();
        for (Transfer transfer : transfers) {
            Placement target = view.receiver(transfer).recorded();
            homes(transfer).stream()
                    .filter(home -> target.holds(home) && target.claimOn(home).equals(rank))
                    .forEach(home -> placed.add(key(transfer, home)));
        }
        return placed;
    }

    private static String key(Transfer transfer, String home) {
        return transfer.receiver() + "/" + home;
    }

    private Set<String> homes(Transfer transfer) {
        Set<String> homes = new TreeSet<>(transfer.homes());
        homes.addAll(transfer.arriving(view.giver(transfer)).keySet());
        return homes;
    }

    private Optional<MoveStep> overtaken(Transfer transfer, Set<String> placed) {
        Placement target = view.receiver(transfer).recorded();
        Set<String> arriving = transfer.arriving(view.giver(transfer)).keySet();
        for (String home : homes(transfer)) {
            if (target.claimOn(home).isAfter(rank)
                    || claimInGiver(transfer, home).isAfter(rank)) {
                return Optional.of(new End(
                        Ending.SUPERSEDED, "a newer failover run has taken over the move of " + app.describe()));
            }
            // The labels that this run wrote are gone, but the pods might still be running. Recording the move again
            // would count those pods twice.
            if (!target.holds(home) && placed.contains(key(transfer, home))) {
                return Optional.of(new End(
                        Ending.INCOMPLETE,
                        "another run or client has removed the failover labels in " + transfer.receiver()));
            }
            if (!target.holds(home) && !arriving.contains(home)) {
                return Optional.of(new End(
                        Ending.INCOMPLETE,
                        "the pods in " + transfer.giver()
                                + " were moved or scaled down after the failover was planned"));
            }
        }
        return Optional.empty();
    }

    /**
     * Removes this run's claim labels for the pods that it has not moved yet. The labels must not be left behind,
     * because a later run that would remove them might never happen.
     */
    private Optional<MoveStep> withdraw(Transfer transfer) {
        AppSite target = view.receiver(transfer);
        Placement state = target.recorded();
        return Optional.of(state.withoutClaims((home, claim) -> claim.equals(rank) && !state.holds(home)))
                .filter(withdrawn -> !withdrawn.equals(state))
                .map(withdrawn -> write(Purpose.CLAIM, target, withdrawn, target.replicas()));
    }

    private FailoverRank claimInGiver(Transfer transfer, String home) {
        return view.giver(transfer).map(site -> site.recorded().claimOn(home)).orElse(FailoverRank.NONE);
    }

    private Optional<MoveStep> release() {
        return view.sites().values().stream()
                .flatMap(site -> WaitingRelease.in(site, view.sites().values().stream()).stream())
                .<MoveStep>map(MoveStep.RollBack::new)
                .findFirst()
                .or(this::runningRelease);
    }

    private Optional<MoveStep> runningRelease() {
        return view.sites().values().stream()
                .flatMap(site -> Obstacles.underRelease(site).stream())
                .<MoveStep>map(message -> new Wait(Cause.RELEASE, message))
                .findFirst();
    }

    /**
     * Replaces the claim labels of earlier failover runs with this run's claim. The new claim is written before the old
     * claims are removed, so that an earlier run cannot claim the pods again. A run that is waiting for the Lease also
     * writes its claim, so that any run that starts in the meantime gets a higher {@link FailoverRank}.
     */
    private Optional<MoveStep> takeOver(Transfer transfer, boolean isLockedOut) {
        AppSite target = view.receiver(transfer);
        Placement state = target.recorded();
        Set<String> inGiver = homes(transfer);
        inGiver.removeIf(home -> claimInGiver(transfer, home).equals(FailoverRank.NONE));
        Set<String> contested = homes(transfer);
        contested.removeIf(home ->
                !isLockedOut && !inGiver.contains(home) && !state.claims().containsKey(home));
        if (!state.claimed(contested, rank).equals(state)) {
            return Optional.of(
                    write(Purpose.CLAIM, target, target.observed().claimed(contested, rank), target.replicas()));
        }
        return view.giver(transfer)
                .filter(source -> !inGiver.isEmpty())
                .map(source -> write(
                        Purpose.CLAIM,
                        source,
                        source.recorded().withoutClaims((home, claim) -> inGiver.contains(home)),
                        source.replicas()));
    }

    private Optional<MoveStep> receive(Transfer transfer) {
        AppSite target = view.receiver(transfer);
        if (received(transfer, target.recorded()).equals(target.recorded())) {
            return Optional.empty();
        }
        Placement state = received(transfer, target.observed());
        return tooMany(target, state)
                .or(() -> Optional.of(
                        write(Purpose.RAISE, target, state, Math.max(target.replicas(), state.required()))));
    }

    private Placement received(Transfer transfer, Placement before) {
        return transfer.received(view.giver(transfer), view.receiver(transfer), before, rank.id())
                .claimed(homes(transfer), rank);
    }

    /**
     * Restores the required replica count in the target cluster after an autoscaler or another client has lowered it.
     */
    private Optional<MoveStep> keepPods(Transfer transfer) {
        AppSite target = view.receiver(transfer);
        Placement state = target.recorded();
        return tooMany(target, state)
                .or(() -> minimum(Purpose.RAISE, target, state))
                .or(() -> target.replicas() < state.required()
                        ? Optional.of(write(Purpose.RAISE, target, state, state.required()))
                        : Optional.empty());
    }

    private static Optional<MoveStep> tooMany(AppSite target, Placement state) {
        return Obstacles.aboveMaximum(target, state.required())
                .map(message -> new End(Ending.INCOMPLETE, target.cluster() + ": " + message));
    }

    private Optional<MoveStep> waitForPods(Transfer transfer) {
        int required = view.receiver(transfer).recorded().required();
        int available = view.available().get(transfer.receiver());
        return available >= required
                ? Optional.empty()
                : Optional.of(new Wait(
                        Cause.PODS, available + " of " + required + " pods are available in " + transfer.receiver()));
    }

    private Optional<MoveStep> give(Transfer transfer) {
        return view.giver(transfer)
                .filter(source -> !transfer.leaving(Optional.of(source)).isEmpty())
                .map(source -> {
                    Placement state = transfer.given(source);
                    // Lower the autoscaler's minReplicas before scaling down, or the autoscaler would start the pods
                    // again.
                    return copyBaseline(transfer, source, state)
                            .or(() -> minimum(Purpose.LOWER, source, state))
                            .orElseGet(() ->
                                    write(Purpose.LOWER, source, state, Math.min(source.replicas(), state.required())));
                });
    }

    /**
     * Copies the source cluster's own replica count to a label in the target cluster. This happens just before the
     * source is scaled down, because a user might change the source's replicas at any time before the scale-down.
     */
    private Optional<MoveStep> copyBaseline(Transfer transfer, AppSite source, Placement given) {
        AppSite target = view.receiver(transfer);
        Placement state = target.recorded();
        return Optional.ofNullable(state.guests().get(source.cluster()))
                .filter(guest -> given.isMovedTo(target.cluster()) && guest.homeBaseline() != given.baseline())
                .map(guest -> state.withGuest(source.cluster(), guest.withHomeBaseline(given.baseline())))
                .map(copied -> write(Purpose.LOWER, target, copied, target.replicas()));
    }

    private Optional<MoveStep> first(Function<Transfer, Optional<MoveStep>> step) {
        return transfers.stream().map(step).flatMap(Optional::stream).findFirst();
    }

    private static Optional<MoveStep> minimum(Purpose purpose, AppSite site, Placement state) {
        return site.hpa().flatMap(hpa -> GuestMinimum.write(hpa, state).map(wanted -> {
            int pods = GuestMinimum.current(wanted);
            String message = pods == GuestMinimum.current(hpa)
                    ? ""
                    : site.cluster() + ": set minReplicas of "
                            + Kind.HPA.named(hpa.getMetadata().getName()) + " to " + CountText.of(pods, "pod");
            return new Write<>(purpose, site.cluster(), Kind.HPA, hpa, wanted, message);
        }));
    }

    private static MoveStep write(Purpose purpose, AppSite site, Placement state, int replicas) {
        return new Write<>(
                purpose,
                site.cluster(),
                Kind.DEPLOYMENT,
                site.deployment(),
                MoveLabels.write(site.deployment(), state, replicas),
                replicas == site.replicas()
                        ? ""
                        : site.cluster() + ": " + site.replicas() + " -> " + CountText.of(replicas, "pod"));
    }
}
