/** Coordinates a release across its clusters: cluster order, checks, pauses, operator commands and rollback. */
package io.jenkins.plugins.greyrelease.release.fleet;
