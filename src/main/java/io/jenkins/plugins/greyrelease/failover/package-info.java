/**
 * Moves apps from one cluster to another, because their cluster is down or will be. Start with {@link
 * io.jenkins.plugins.greyrelease.failover.Placement}, the state that labels of each Deployment record. Plans and
 * decisions are pure.
 */
package io.jenkins.plugins.greyrelease.failover;
