package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Move;
import io.jenkins.plugins.greyrelease.failover.FailoverPlan.Refusal;
import io.jenkins.plugins.greyrelease.release.overview.AppKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Builds a failover plan. Both failovers and failbacks add their moves with {@link #add}, so the same checks apply in
 * both directions.
 */
final class PlanBuilder {

    private final SiteSurvey survey;
    private final Map<String, SiteCapacity> rooms = new LinkedHashMap<>();
    private final List<Move> moves = new ArrayList<>();
    private final List<Refusal> refused = new ArrayList<>();
    private final List<String> staying = new ArrayList<>();
    private final Set<AppKey> misplaced = new TreeSet<>();
    private final Set<String> remarks = new LinkedHashSet<>();

    PlanBuilder(SiteSurvey survey) {
        this.survey = survey;
        survey.receivers().forEach(site -> rooms.put(site.cluster(), new SiteCapacity(site)));
    }

    /** Returns the CPU that will be free in a target cluster after the moves that are planned so far. */
    long freeCpu(String receiver) {
        return rooms.get(receiver).freeCpu();
    }

    /**
     * Adds a move and reserves capacity for it in the target cluster. If the target cluster cannot accept the pods,
     * returns the reasons instead.
     */
    List<String> add(AppKey app, Transfer transfer, int priority) {
        SiteCapacity room = rooms.get(transfer.receiver());
        Optional<AppSite> found = room.site().app(app);
        if (found.isEmpty()) {
            return List.of("Deployment " + app.describe()
                    + " does not exist. Apply its manifest to this cluster (the manifest can specify 0 replicas)");
        }
        AppSite target = found.get();
        Optional<SiteSnapshot> giver = survey.giver(transfer.giver());
        Optional<AppSite> source = giver.flatMap(site -> site.app(app));
        Placement after = transfer.received(source, target, room.planned(app), "");
        List<String> obstacles = new ArrayList<>(runningRelease(target).stream().toList());
        obstacles.addAll(room.obstacles(app, after));
        source.ifPresent(runs -> obstacles.addAll(
                Obstacles.services(giver.orElseThrow(), runs.deployment(), room.site(), target.deployment())));
        if (obstacles.isEmpty()) {
            obstacles.addAll(room.reserve(app, after));
        }
        if (obstacles.isEmpty()) {
            List<AppSite> sites =
                    Stream.concat(source.stream(), Stream.of(target)).toList();
            Transfer all = withEarlier(app, transfer);
            moves.add(new Move(app, all, all.pods(source), priority, autoscalers(sites)));
            remarks.addAll(MoveWarnings.of(app, transfer, source, target, after));
            remarks.addAll(room.site().findings(app).warnings());
            sites.stream()
                    .flatMap(site -> survey.waitingRelease(site).stream())
                    .forEach(release -> remarks.add("warning: " + release.describe()
                            + " waits for a freeze. The failover rolls it back in all its clusters first"));
        }
        return obstacles;
    }

    private Optional<String> runningRelease(AppSite site) {
        return Obstacles.underRelease(site)
                .filter(any -> survey.waitingRelease(site).isEmpty());
    }

    /**
     * If the plan already has a move of the app between the same two clusters, merges that move into the given
     * transfer. The earlier move is removed from the plan.
     */
    private Transfer withEarlier(AppKey app, Transfer transfer) {
        Optional<Move> earlier = moves.stream()
                .filter(move -> move.app().equals(app)
                        && move.giver().equals(transfer.giver())
                        && move.receiver().equals(transfer.receiver()))
                .findFirst();
        earlier.ifPresent(moves::remove);
        return earlier.map(move -> move.transfer().and(transfer)).orElse(transfer);
    }

    private static Map<String, String> autoscalers(List<AppSite> sites) {
        Map<String, String> names = new TreeMap<>();
        sites.forEach(site -> site.hpa()
                .ifPresent(hpa -> names.put(site.cluster(), hpa.getMetadata().getName())));
        return names;
    }

    /** Rejects the app if its pods cannot be removed from the source cluster. Returns true if the app was rejected. */
    boolean rejectsLeaving(AppKey app, Transfer transfer) {
        Optional<String> obstacle = survey.giver(transfer.giver())
                .flatMap(site -> site.app(app).flatMap(source -> runningRelease(source)
                        .or(() -> transfer.given(source).required() == 0
                                ? Obstacles.scalesUpFromZero(site, source.deployment())
                                : Optional.empty())));
        obstacle.ifPresent(reason -> reject(app, transfer.giver(), List.of(reason)));
        return obstacle.isPresent();
    }

    void reject(AppKey app, String giver, List<String> reasons) {
        refused.add(new Refusal(app, giver, reasons, false));
    }

    void rejectAsUnreachable(AppKey app, String giver, String reason) {
        refused.add(new Refusal(app, giver, List.of(reason), true));
    }

    /**
     * Records that an app will not be moved to the target cluster. This is an error if the user selected the app by
     * name.
     */
    void leave(AppKey app, String giver, String reason) {
        misplaced.add(app);
        if (survey.scope().selectsByName(app)) {
            reject(app, giver, List.of(reason));
        } else {
            staying.add(app.describe() + ": " + reason);
        }
    }

    void remark(String remark) {
        remarks.add(remark);
    }

    FailoverPlan build() {
        Set<AppKey> idle = new TreeSet<>(survey.apps());
        moves.forEach(move -> idle.remove(move.app()));
        refused.forEach(refusal -> idle.remove(refusal.app()));
        idle.removeAll(misplaced);
        List<AppKey> arrived = idle.stream().filter(this::runsInReceiver).toList();
        String givers = String.join(", ", survey.giverNames());
        idle.stream()
                .filter(app -> !runsInReceiver(app))
                .forEach(app -> leave(
                        app,
                        givers,
                        "the app has no pods in " + String.join(", ", survey.receiverNames())
                                + ", and it has no pods to " + (survey.isReturn() ? "return" : "move") + " from "
                                + givers));
        survey.givers().forEach(site -> staying.addAll(site.inventory().staying()));
        survey.givers().forEach(site -> remarks.addAll(site.inventory().warnings()));
        moves.sort(Comparator.comparingInt((Move move) -> -move.priority())
                .thenComparing(Move::app)
                .thenComparing(Move::giver));
        Set<AppKey> leftBehind = new TreeSet<>(misplaced);
        refused.forEach(refusal -> leftBehind.add(refusal.app()));
        return new FailoverPlan(moves, refused, arrived, staying, leftBehind, List.copyOf(remarks));
    }

    private boolean runsInReceiver(AppKey app) {
        return survey.receivers().stream()
                .flatMap(site -> site.app(app).stream())
                .anyMatch(site -> site.desired() > 0);
    }
}
