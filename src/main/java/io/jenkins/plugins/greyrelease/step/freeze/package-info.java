/** The step {@code freezeOverride}. */
package io.jenkins.plugins.greyrelease.step.freeze;
