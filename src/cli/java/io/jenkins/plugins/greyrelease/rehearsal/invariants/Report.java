package io.jenkins.plugins.greyrelease.rehearsal.invariants;

/** Records the violations of one invariant in one cluster. */
interface Report {
    void add(String message);
}
