/** Shows the moves of {@code clusterFailover} on the page of a run. */
package io.jenkins.plugins.greyrelease.jenkins.failover;
