/**
 * Evaluates routes as a gateway does, for the traffic invariants. It shares no code with the release engine, so that a
 * mistake in the engine cannot hide itself.
 */
package io.jenkins.plugins.greyrelease.rehearsal.invariants.routing;
