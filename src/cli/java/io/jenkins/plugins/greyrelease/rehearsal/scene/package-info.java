/** Sets up the clusters and external systems of a rehearsal, and injects faults into them. */
package io.jenkins.plugins.greyrelease.rehearsal.scene;
