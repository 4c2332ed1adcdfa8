package io.jenkins.plugins.greyrelease.failover;

import io.jenkins.plugins.greyrelease.failover.Placement.Guest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Shares of an app that move from one cluster to another. A move and a return differ only in the shares that they
 * select. Pure.
 *
 * @param giver the cluster that the pods leave
 * @param receiver the cluster in which they start
 * @param homes the home clusters of the planned shares
 * @param assumed the sizes of planned shares that cannot be counted in the giver, because it is shut down or no longer
 *     has them
 */
public record Transfer(
        Scope scope, String giver, String receiver, SortedSet<String> homes, SortedMap<String, Integer> assumed) {

    public Transfer {
        homes = Collections.unmodifiableSortedSet(new TreeSet<>(homes));
        assumed = Collections.unmodifiableSortedMap(new TreeMap<>(assumed));
    }

    /** Selects the shares to transfer. */
    public enum Scope {
        /** A move: all shares that run in the giver, including those that arrive there after planning. */
        EVERYTHING,
        /** A return: only the planned shares. */
        PLANNED,
        /** A move from a cluster that is confirmed to be shut down: the giver is neither read nor written. */
        GIVER_OFF,
        /** A return from a cluster that no longer has the Deployment. */
        GIVER_DELETED
    }

    /** Combines this transfer with another transfer on the same route. */
    Transfer and(Transfer other) {
        SortedSet<String> allHomes = new TreeSet<>(homes);
        allHomes.addAll(other.homes);
        SortedMap<String, Integer> allAssumed = new TreeMap<>(assumed);
        allAssumed.putAll(other.assumed);
        return new Transfer(scope, giver, receiver, allHomes, allAssumed);
    }

    /** The clusters that are read and written. */
    List<String> clusters() {
        return scope == Scope.EVERYTHING || scope == Scope.PLANNED ? List.of(giver, receiver) : List.of(receiver);
    }

    /** The shares that the giver still has to give up, with their sizes. */
    SortedMap<String, Integer> leaving(Optional<AppSite> source) {
        SortedMap<String, Integer> shares = new TreeMap<>();
        if (scope == Scope.EVERYTHING) {
            shares.putAll(source.orElseThrow().runningShares());
        } else if (scope == Scope.PLANNED) {
            source.orElseThrow().observed().guests().forEach((home, guest) -> shares.put(home, guest.pods()));
            shares.keySet().retainAll(homes);
        }
        return shares;
    }

    /** The shares that the receiver must have, with their sizes. */
    SortedMap<String, Integer> arriving(Optional<AppSite> source) {
        SortedMap<String, Integer> shares = new TreeMap<>(assumed);
        shares.putAll(leaving(source));
        return shares;
    }

    /** The sum of the arriving shares. */
    int pods(Optional<AppSite> source) {
        return arriving(source).values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * The receiver's state with the arriving shares. Applying it to its own result changes nothing.
     *
     * @param before the recorded or observed state of {@code target}
     * @param id the id of moves that are not recorded yet
     */
    Placement received(Optional<AppSite> source, AppSite target, Placement before, String id) {
        SortedMap<String, Integer> shares = arriving(source);
        Placement after = before;
        for (Map.Entry<String, Integer> share : shares.entrySet()) {
            if (!share.getKey().equals(receiver)) {
                after = withGuest(after, share.getKey(), share.getValue(), homeBaseline(source, share.getKey()), id);
            }
        }
        if (shares.containsKey(receiver)) {
            after = withOwnShare(
                    after.withBaseline(Math.max(after.baseline(), homeBaseline(source, receiver))), shares, target);
        }
        return scope == Scope.EVERYTHING ? withoutDoubleCount(source.orElseThrow(), before, after) : after;
    }

    private static int homeBaseline(Optional<AppSite> source, String home) {
        return source.map(site -> site.recorded().guests().get(home))
                .map(Guest::homeBaseline)
                .orElse(0);
    }

    private Placement withGuest(Placement state, String home, int pods, int homeBaseline, String id) {
        boolean isPassedOn = scope != Scope.PLANNED && !home.equals(giver);
        Guest known = state.guests()
                .getOrDefault(home, new Guest(id, 0, isPassedOn ? Optional.of(giver) : Optional.empty(), 0));
        return state.withGuest(
                home,
                new Guest(
                        known.id(),
                        Math.max(known.pods(), pods),
                        known.via(),
                        homeBaseline > 0 ? homeBaseline : known.homeBaseline()));
    }

    private Placement withOwnShare(Placement state, Map<String, Integer> shares, AppSite target) {
        // A noted pod count, like a move of format 2, counts the guests that the cluster had at the time as its own
        // pods.
        int pods = shares.get(receiver) - state.withoutGuests(shares.keySet()).guestPods();
        int baseline = state.baseline();
        if (baseline == 0) {
            // The cluster may have been rebuilt while it was shut down, in which case it has lost its baseline.
            baseline = Math.max(0, pods);
        } else if (target.hpa().isPresent()) {
            // The load may have grown, and traffic arrives before the autoscaler can react.
            baseline = Math.max(baseline, Math.min(pods, target.maxReplicas() - state.guestPods()));
        }
        return state.withBaseline(baseline).withMovedTo(Optional.empty());
    }

    /**
     * A noted pod count includes the cluster's guests. Once the guests are known, subtract them so that they are not
     * counted twice.
     */
    private Placement withoutDoubleCount(AppSite source, Placement before, Placement after) {
        Guest noted = before.guests().get(giver);
        int added = after.guests().entrySet().stream()
                .filter(guest -> !before.holds(guest.getKey()))
                .mapToInt(guest -> guest.getValue().pods())
                .sum();
        if (noted == null || added == 0) {
            return after;
        }
        int pods = Math.max(source.observed().baseline(), noted.pods() - added);
        return pods == 0 ? after.withoutGuests(Set.of(giver)) : after.withGuest(giver, noted.withPods(pods));
    }

    /** The giver's state without the leaving shares. */
    Placement given(AppSite source) {
        Set<String> leaving = leaving(Optional.of(source)).keySet();
        Placement after = source.observed().withoutGuests(leaving);
        return leaving.contains(giver) ? after.withMovedTo(Optional.of(receiver)) : after;
    }
}
