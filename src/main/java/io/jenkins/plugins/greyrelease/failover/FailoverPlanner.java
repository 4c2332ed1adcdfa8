package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.Placement.Guest;
import io.jenkins.plugins.greyrelease.failover.Transfer.Scope;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans a failover. Apps with a higher priority are placed first. If several clusters meet all requirements of an app,
 * the one with the most free CPU is chosen. Performs no I/O.
 */
final class FailoverPlanner {

    private final SiteSurvey survey;
    private final PlanBuilder plan;
    private final List<Candidate> candidates = new ArrayList<>();

    /** @param options the transfers to choose from, all from the same source cluster */
    private record Candidate(AppKey app, int priority, List<Transfer> options) {
        String giver() {
            return options.get(0).giver();
        }
    }

    private FailoverPlanner(SiteSurvey survey) {
        this.survey = survey;
        this.plan = new PlanBuilder(survey);
    }

    /** @param survey must have at least one reachable target */
    static FailoverPlan of(SiteSurvey survey) {
        return new FailoverPlanner(survey).plan();
    }

    private FailoverPlan plan() {
        for (SiteSnapshot site : survey.givers()) {
            site.apps().keySet().forEach(app -> fromReachable(app, site.app(app).orElseThrow()));
        }
        survey.unreachableGivers().keySet().forEach(this::fromUnreachable);
        candidates.sort(Comparator.comparingInt((Candidate candidate) -> -candidate.priority())
                .thenComparing(Candidate::app)
                .thenComparing(Candidate::giver));
        candidates.forEach(this::place);
        return plan.build();
    }

    private void fromReachable(AppKey app, AppSite source) {
        SortedSet<String> homes = new TreeSet<>(source.runningShares().keySet());
        if (homes.isEmpty()) {
            fromEmpty(app, source);
            return;
        }
        offer(app, homes, target -> new Transfer(Scope.EVERYTHING, source.cluster(), target, homes, new TreeMap<>()));
    }

    /**
     * Handles an app that has no pods in the source cluster. An earlier move of the app might be unfinished, or the
     * moved pods might later have been removed from the target cluster.
     */
    private void fromEmpty(AppKey app, AppSite source) {
        Placement state = source.recorded();
        boolean isRecorded = false;
        for (AppSite target : survey.receiving(app)) {
            SortedMap<String, Integer> shares = sharesFrom(source.cluster(), target.recorded());
            isRecorded |= !shares.isEmpty();
            boolean isUnfinished = !state.claims().isEmpty()
                    || shares.keySet().stream().anyMatch(target.recorded().claims()::containsKey)
                    || target.available() < target.recorded().required();
            if (!shares.isEmpty() && isUnfinished) {
                resume(app, source, target, shares);
            }
        }
        if (!isRecorded) {
            state.movedTo().ifPresent(target -> fromLostRecord(app, source, target));
        }
    }

    private static SortedMap<String, Integer> sharesFrom(String source, Placement target) {
        SortedMap<String, Integer> shares = new TreeMap<>();
        target.guests().forEach((home, guest) -> {
            if (home.equals(source) || guest.via().filter(source::equals).isPresent()) {
                shares.put(home, guest.pods());
            }
        });
        if (target.ownPods() > 0 && target.claims().containsKey(target.cluster())) {
            shares.put(target.cluster(), target.baseline());
        }
        return shares;
    }

    private void fromLostRecord(AppKey app, AppSite source, String movedTo) {
        Optional<AppSite> target = survey.receiving(app).stream()
                .filter(site -> site.cluster().equals(movedTo))
                .filter(site -> site.recorded().movedTo().isEmpty())
                .findFirst();
        int pods = source.recorded().baseline();
        if (survey.unreachableReceivers().containsKey(movedTo)) {
            plan.rejectAsUnreachable(
                    app,
                    source.cluster(),
                    "the app was moved to " + movedTo + ", which is unreachable. If " + movedTo
                            + " is shut down, fail over from that cluster");
        } else if (target.isPresent() && pods > 0) {
            resume(app, source, target.get(), new TreeMap<>(Map.of(source.cluster(), pods)));
        } else {
            plan.leave(
                    app,
                    source.cluster(),
                    "the app has no pods in " + source.cluster() + " because it was moved to " + movedTo);
        }
    }

    private void resume(AppKey app, AppSite source, AppSite target, SortedMap<String, Integer> shares) {
        choose(app, List.of(transfer(Scope.EVERYTHING, source.cluster(), target.cluster(), shares)));
    }

    private void fromUnreachable(String source) {
        List<String> guessed = new ArrayList<>();
        for (AppKey app : survey.apps()) {
            List<AppSite> targets = survey.receiving(app);
            if (targets.isEmpty()) {
                plan.leave(
                        app,
                        source,
                        "the app might be running in " + source
                                + ", but its Deployment does not exist in any target cluster");
                continue;
            }
            OptionalInt known = recordedPods(source, targets);
            int pods = known.orElseGet(() -> targets.stream()
                    .mapToInt(target -> target.observed().baseline())
                    .max()
                    .orElseThrow());
            if (known.isEmpty() && pods == 0) {
                plan.reject(
                        app,
                        source,
                        List.of("the app has no pods in " + String.join(", ", survey.receiverNames())
                                + ", and its replica count in " + source
                                + " was never recorded. Scale the Deployment manually"));
                continue;
            }
            if (known.isEmpty()) {
                guessed.add(app.describe());
            }
            fromOff(app, source, pods);
        }
        plan.remark("cluster " + source + " is unreachable. The plan uses the replica counts that"
                + " were recorded for the apps in that cluster"
                + (guessed.isEmpty()
                        ? ""
                        : ". For apps without a recorded count, the plan adds as many pods as each app normally has in the target cluster. This applies to "
                                + String.join(", ", guessed))
                + ". Any other workloads in " + source + " cannot be listed");
    }

    /**
     * Returns the app's pod count in the source cluster, as recorded in the target clusters. The count was recorded
     * either by an earlier move, or in advance by a failover that ran with the {@code note} parameter. The count from a
     * move takes precedence.
     */
    private static OptionalInt recordedPods(String source, List<AppSite> targets) {
        OptionalInt moved = targets.stream()
                .flatMap(target -> Stream.ofNullable(target.recorded().guests().get(source)))
                .mapToInt(Guest::pods)
                .max();
        return moved.isPresent()
                ? moved
                : targets.stream()
                        .flatMapToInt(target -> MoveLabels.noted(target.deployment(), source).stream())
                        .max();
    }

    /**
     * Plans the move of an app from an unreachable source cluster. An earlier failover might have moved pods in the
     * opposite direction, from a target cluster to that source. Those pods are then started again in the target, with
     * the replica count that is recorded in the target. This happens even if no count was recorded for the source.
     */
    private void fromOff(AppKey app, String source, int pods) {
        for (AppSite target : survey.receiving(app)) {
            Placement state = target.recorded();
            boolean isReturning = state.ownPods() > 0 && state.claims().containsKey(target.cluster());
            if (state.baseline() > 0 && (state.isMovedTo(source) || isReturning)) {
                SortedMap<String, Integer> own = new TreeMap<>(Map.of(target.cluster(), state.baseline()));
                choose(app, List.of(transfer(Scope.GIVER_OFF, source, target.cluster(), own)));
            }
        }
        if (pods > 0) {
            SortedMap<String, Integer> share = new TreeMap<>(Map.of(source, pods));
            offer(app, share.keySet(), target -> transfer(Scope.GIVER_OFF, source, target, share));
        }
    }

    private static Transfer transfer(Scope scope, String giver, String receiver, SortedMap<String, Integer> shares) {
        return new Transfer(scope, giver, receiver, new TreeSet<>(shares.keySet()), shares);
    }

    /**
     * Adds the app to the candidates for a move, together with its possible target clusters. If a move of the app has
     * already started, that move's target is the only possible target.
     */
    private void offer(AppKey app, Set<String> homes, Function<String, Transfer> toTarget) {
        List<String> targets = survey.receiving(app).stream()
                .filter(target -> homes.stream()
                        .anyMatch(home -> target.recorded().guests().containsKey(home)
                                || target.recorded().claims().containsKey(home)))
                .map(AppSite::cluster)
                .findFirst()
                .map(List::of)
                .orElseGet(() ->
                        survey.receivers().stream().map(SiteSnapshot::cluster).toList());
        choose(app, targets.stream().map(toTarget).toList());
    }

    private void choose(AppKey app, List<Transfer> options) {
        candidates.add(new Candidate(app, survey.priority(app, options.get(0).giver()), options));
    }

    private boolean needsRollback(AppKey app, String target) {
        return survey.receiving(app).stream()
                .anyMatch(site -> site.cluster().equals(target)
                        && survey.waitingRelease(site).isPresent());
    }

    private void place(Candidate candidate) {
        if (plan.rejectsLeaving(candidate.app(), candidate.options().get(0))) {
            return;
        }
        // Prefer the cluster that the pods originally came from, because moving them there undoes an earlier failover.
        Comparator<Transfer> preference = Comparator.comparing(
                        (Transfer option) -> !option.homes().contains(option.receiver()))
                .thenComparing(option -> needsRollback(candidate.app(), option.receiver()))
                .thenComparingLong(option -> -plan.freeCpu(option.receiver()));
        List<String> reasons = new ArrayList<>();
        for (Transfer option : candidate.options().stream().sorted(preference).toList()) {
            List<String> obstacles = plan.add(candidate.app(), option, candidate.priority());
            if (obstacles.isEmpty()) {
                return;
            }
            reasons.add(option.receiver() + ": " + String.join(", ", obstacles));
        }
        plan.reject(candidate.app(), candidate.giver(), reasons);
    }
}
