/** Simulates the ControllerRevisions in which StatefulSets and DaemonSets store their pod templates. */
package io.jenkins.plugins.greyrelease.simulator.controllers.history;
