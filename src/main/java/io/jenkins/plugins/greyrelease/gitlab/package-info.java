/**
 * Reports releases to GitLab: a commit status, one comment on the commit's merge request, and a deployment for each
 * cluster. Only a few REST calls are needed, so they are written by hand.
 */
package io.jenkins.plugins.greyrelease.gitlab;
