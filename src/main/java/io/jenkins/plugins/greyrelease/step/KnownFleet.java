package io.jenkins.plugins.greyrelease.step;

import io.jenkins.plugins.greyrelease.kube.fleet.Fleet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** Restricts the fleet to what a run may see. Clusters that the run may not use are hidden, including their names. */
public final class KnownFleet {
    /** A placeholder for any cluster. The rules reject it with a message that describes what is allowed. */
    public static final String ANY = "*";

    private KnownFleet() {}

    /**
     * Hides the clusters that a run may not use.
     *
     * @param requested the clusters that the run requests; the rules reject forbidden ones by name later
     * @param problems returns the reasons why the run may not use the given clusters, or an empty list if it may
     * @throws RefusedException if the run requests no cluster and may use none; thrown before any cluster is called
     */
    public static Fleet of(Fleet fleet, List<String> requested, Function<List<String>, List<String>> problems) {
        if (fleet.members().isEmpty() || problems.apply(fleet.names()).isEmpty()) {
            return fleet;
        }
        TreeSet<String> hidden = new TreeSet<>(fleet.names());
        hidden.removeIf(name -> problems.apply(List.of(name)).isEmpty());
        if (requested.isEmpty() && hidden.size() == fleet.members().size()) {
            throw new RefusedException(String.join("\n", problems.apply(List.of(ANY))));
        }
        return fleet.hiding(hidden);
    }
}
