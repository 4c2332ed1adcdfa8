/** Simulates the StatefulSet controller. */
package io.jenkins.plugins.greyrelease.simulator.controllers.statefulset;
