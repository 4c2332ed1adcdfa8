/** Simulates Helm and a team's deploy commands in simulated clusters. */
package io.jenkins.plugins.greyrelease.rehearsal.deploy;
