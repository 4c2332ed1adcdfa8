/** Simulates the DaemonSet controller. */
package io.jenkins.plugins.greyrelease.simulator.controllers.daemonset;
