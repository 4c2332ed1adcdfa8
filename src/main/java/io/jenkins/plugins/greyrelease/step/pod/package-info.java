/** The {@code isolatePod} and {@code podExec} steps, which act on individual pods of an app. */
package io.jenkins.plugins.greyrelease.step.pod;
