package io.jenkins.plugins.greyrelease.rehearsal;

import io.jenkins.plugins.greyrelease.runtime.Scheduler;
import io.jenkins.plugins.greyrelease.simulator.SimulatedCluster;
import java.time.Duration;
import java.util.List;

/** The input of a {@link RandomRehearsal}: the objects in each cluster, and the releases. */
interface RandomScenario {

    /** One release, or two of different apps in the same clusters. */
    List<RandomRelease> releases();

    /** Creates the apps and the objects around them. */
    void createIn(SimulatedCluster cluster);

    /** A summary for the report, followed by details if there are any. */
    List<String> describe();

    /** Starts any other activity in a cluster while the releases run. */
    default void start(SimulatedCluster cluster, Scheduler time) {}

    /** A release that has not ended after this time counts as hanging. */
    default Duration timeLimit() {
        return Duration.ofHours(12);
    }

    /** The time between the starts of the two releases. */
    default Duration secondStart() {
        return Duration.ZERO;
    }

    /** Whether a user or another release may give a release of a healthy version a reason to pause or roll back. */
    default boolean mayStopRelease() {
        return true;
    }
}
