/** Autoscalers, KEDA, and the load that they see, after upstream. */
package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;
