/** Batches, waves and the plan of a release, with its hash. Contains only value types and pure functions. */
package io.jenkins.plugins.greyrelease.plan;
