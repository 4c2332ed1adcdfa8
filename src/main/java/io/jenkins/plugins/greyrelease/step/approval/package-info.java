/** The {@code manualApproval} step. */
package io.jenkins.plugins.greyrelease.step.approval;
