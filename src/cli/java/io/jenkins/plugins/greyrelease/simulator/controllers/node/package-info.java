/** Nodes, the scheduler and the kubelet. */
package io.jenkins.plugins.greyrelease.simulator.controllers.node;
