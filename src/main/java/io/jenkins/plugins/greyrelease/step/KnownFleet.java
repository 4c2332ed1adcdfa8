package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** The part of the fleet that a run may know: clusters that it may not use are hidden, even their names. */
public final class KnownFleet {
    /** Stands for any cluster: the rules' answer about it says what is allowed. */
    public static final String ANY = "*";

    private KnownFleet() {}

    /**
     * Hides the clusters that a run may not use.
     *
     * @param wanted clusters that the run names; these stay, and the rules refuse them by name later
     * @param problems why the run may not use these clusters; none: it may
     * @throws RefusedException if none is named and the run may use none at all; thrown before any cluster is called
     */
    public static Fleet of(Fleet fleet, List<String> wanted, Function<List<String>, List<String>> problems) {
        if (fleet.members().isEmpty() || problems.apply(fleet.names()).isEmpty()) {
            return fleet;
        }
        TreeSet<String> hidden = new TreeSet<>(fleet.names());
        hidden.removeIf(name -> problems.apply(List.of(name)).isEmpty());
        if (wanted.isEmpty() && hidden.size() == fleet.members().size()) {
            throw new RefusedException(String.join("\n", problems.apply(List.of(ANY))));
        }
        return fleet.hiding(hidden);
    }
}
