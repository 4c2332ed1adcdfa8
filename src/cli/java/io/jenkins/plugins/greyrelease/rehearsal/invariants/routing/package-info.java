/**
 * Evaluates routes as a gateway does, for the traffic invariants. It shares no code with the release engine, so that it
 * cannot share a bug with it.
 */
package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;
