/**
 * Shows a release as Pipeline stages, for Pipeline Graph View and Blue Ocean. Both viewers draw only real {@code stage}
 * steps, and show only the logs of steps without a block. {@code ReleaseScript.groovy} therefore replaces the block of
 * a release step with one that opens a stage and calls the two steps of this package. The release runs that block once
 * for each {@link io.jenkins.plugins.greyrelease.jenkins.stage.Phase}.
 *
 * <p>Running pipelines store the serializable classes of this package. Never rename them or their fields.
 */
package io.jenkins.plugins.greyrelease.jenkins.stage;
