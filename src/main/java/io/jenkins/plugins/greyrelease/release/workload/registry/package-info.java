/** Selects the strategy for an app. */
package io.jenkins.plugins.greyrelease.release.workload.registry;
