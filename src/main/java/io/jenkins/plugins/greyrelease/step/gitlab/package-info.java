/** The {@code gitlabReport} step, which makes GitLab show the clusters that run a commit. */
package io.jenkins.plugins.greyrelease.step.gitlab;
