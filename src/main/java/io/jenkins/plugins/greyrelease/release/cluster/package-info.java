/** Runs a release in one cluster: holds the Lease, and repeatedly reads the state, decides, and sends one write. */
package io.jenkins.plugins.greyrelease.release.cluster;
