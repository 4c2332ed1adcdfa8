package io.jenkins.plugins.greyrelease.failover;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The failover state of one app in one cluster. Immutable.
 *
 * <p>The pods that a cluster runs for itself are its <em>share</em> of the app, and the cluster is the share's
 * <em>home</em>. A failover never adds or subtracts replicas. It moves shares, and {@link #required} derives the
 * replicas from the shares in this cluster.
 *
 * @param baseline the size of this cluster's own share, wherever it runs
 * @param movedTo the cluster to which this cluster's own share was moved; empty if the share has not moved
 * @param guests the open moves into this cluster, by home
 * @param claims the run that is moving a share into this cluster, by home
 */
public record Placement(
        String cluster,
        int baseline,
        Optional<String> movedTo,
        SortedMap<String, Guest> guests,
        SortedMap<String, Turn> claims) {

    public Placement {
        guests = Collections.unmodifiableSortedMap(new TreeMap<>(guests));
        claims = Collections.unmodifiableSortedMap(new TreeMap<>(claims));
    }

    /**
     * An open move: the share of another cluster that runs here.
     *
     * @param id stays the same until the share leaves this cluster
     * @param via the cluster that passed the share on; empty if the share came from its home
     * @param homeBaseline a copy of the home's baseline, in case the home loses its labels; 0 until the home is scaled
     *     down
     */
    public record Guest(String id, int pods, Optional<String> via, int homeBaseline) {
        Guest withHomeBaseline(int baseline) {
            return new Guest(id, pods, via, baseline);
        }

        Guest withPods(int count) {
            return new Guest(id, count, via, homeBaseline);
        }
    }

    /** The replicas that the shares in this cluster need. */
    public int required() {
        return ownPods() + guestPods();
    }

    /** The pods that this cluster runs for itself. */
    int ownPods() {
        return movedTo.isPresent() ? 0 : baseline;
    }

    /** The pods that this cluster runs for other clusters. */
    public int guestPods() {
        return guests.values().stream().mapToInt(Guest::pods).sum();
    }

    /** Whether no failover affects the app in this cluster. */
    public boolean isAtRest() {
        return movedTo.isEmpty() && guests.isEmpty() && claims.isEmpty();
    }

    /** Whether the share of {@code home} is recorded here. */
    boolean holds(String home) {
        return home.equals(cluster) ? movedTo.isEmpty() : guests.containsKey(home);
    }

    boolean isMovedTo(String other) {
        return movedTo.filter(other::equals).isPresent();
    }

    Turn claimOn(String home) {
        return claims.getOrDefault(home, Turn.NONE);
    }

    Placement withBaseline(int pods) {
        return new Placement(cluster, pods, movedTo, guests, claims);
    }

    Placement withMovedTo(Optional<String> target) {
        return new Placement(cluster, baseline, target, guests, claims);
    }

    Placement withGuest(String home, Guest guest) {
        SortedMap<String, Guest> changed = new TreeMap<>(guests);
        changed.put(home, guest);
        return new Placement(cluster, baseline, movedTo, changed, claims);
    }

    Placement withoutGuests(Set<String> homes) {
        SortedMap<String, Guest> changed = new TreeMap<>(guests);
        changed.keySet().removeAll(homes);
        return new Placement(cluster, baseline, movedTo, changed, claims);
    }

    Placement claimed(Set<String> homes, Turn turn) {
        SortedMap<String, Turn> changed = new TreeMap<>(claims);
        homes.forEach(home -> changed.put(home, turn));
        return new Placement(cluster, baseline, movedTo, guests, changed);
    }

    Placement withoutClaims(BiPredicate<String, Turn> removed) {
        SortedMap<String, Turn> changed = new TreeMap<>(claims);
        changed.entrySet().removeIf(claim -> removed.test(claim.getKey(), claim.getValue()));
        return new Placement(cluster, baseline, movedTo, guests, changed);
    }
}
