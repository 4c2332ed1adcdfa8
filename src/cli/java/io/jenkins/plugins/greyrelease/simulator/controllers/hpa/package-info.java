/** The HPA and KEDA controllers, modelled on upstream, and the simulated load that drives them. */
package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;
