package io.jenkins.plugins.greyrelease.disruption;

import io.jenkins.plugins.greyrelease.plan.Problems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Decides what happens to the nodes of a stopped maintenance. Ready nodes are uncordoned. A node that is down stays
 * cordoned, because its state after it returns is unknown.
 *
 * @param open the nodes to unlabel and uncordon
 * @param closed the nodes that stay cordoned
 */
record StoppedDrain(List<String> open, List<String> closed) {

    /** @param round the nodes of the round in progress */
    static StoppedDrain of(DrainSnapshot objects, MaintenanceSpec spec, Collection<String> round) {
        NodeChoice choice = NodeChoice.of(objects, spec, new Problems());
        TreeSet<String> down = NodeHealth.down(objects);
        down.retainAll(choice.round());
        List<String> open = new ArrayList<>(choice.marked(List.copyOf(round)));
        open.removeAll(down);
        return new StoppedDrain(open, List.copyOf(down));
    }

    /** Describes the state of the nodes and the next steps. */
    String words() {
        String back = open.isEmpty() ? "no node had to be uncordoned" : open + " take pods again";
        return closed.isEmpty()
                ? back
                : back + "; " + closed
                        + " are not Ready and stay cordoned: run it again to work on them again, or, when"
                        + " they are Ready, kubectl uncordon " + String.join(" ", closed);
    }
}
