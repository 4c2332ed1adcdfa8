/** The invariants that must hold in every simulated cluster after every event. */
package io.jenkins.plugins.greyrelease.rehearsal.invariants;
