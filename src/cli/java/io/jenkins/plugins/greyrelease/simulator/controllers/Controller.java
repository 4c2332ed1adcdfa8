package io.jenkins.plugins.greyrelease.simulator.controllers;

/** A controller of the controller-manager: lives with its process. */
public interface Controller {

    /** Its queue of keys. */
    WorkQueue queue();

    /** Loses what it has in memory, as its process dies. */
    default void forget() {
        queue().clear();
    }
}
