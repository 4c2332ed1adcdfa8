/** Approvals in Jenkins: users, their involvement in a change, and the records stored with the run. */
package io.jenkins.plugins.greyrelease.jenkins.approval;
