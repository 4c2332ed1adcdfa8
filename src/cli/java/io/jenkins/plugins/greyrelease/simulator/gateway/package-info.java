/** A gateway that follows the routes of a simulated cluster as late as real ones do. */
package io.jenkins.plugins.greyrelease.simulator.gateway;
