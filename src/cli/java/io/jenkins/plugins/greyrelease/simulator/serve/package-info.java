/** Serves simulated clusters over HTTP in real time, with the parts of the Kubernetes API that releases use. */
package io.jenkins.plugins.greyrelease.simulator.serve;
