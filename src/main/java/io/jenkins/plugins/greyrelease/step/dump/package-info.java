/**
 * The {@code dumpOnFailure} step, which releases the hook of {@link io.jenkins.plugins.greyrelease.manifest.dump} as a
 * patch.
 */
package io.jenkins.plugins.greyrelease.step.dump;
