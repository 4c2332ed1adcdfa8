/** Runs Helm and a team's own deploy commands on the machine that has the workspace, and reads what Helm stores. */
package io.jenkins.plugins.greyrelease.deploy;
