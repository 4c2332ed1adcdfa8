/** Sets up the clusters and systems of a rehearsal, and what goes wrong in them. */
package io.jenkins.plugins.greyrelease.rehearsal.scene;
