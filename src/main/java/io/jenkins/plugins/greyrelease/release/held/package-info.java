/** Decides how a release holds its workloads, lets another tool apply the new version, and then moves the pods. */
package io.jenkins.plugins.greyrelease.release.held;
