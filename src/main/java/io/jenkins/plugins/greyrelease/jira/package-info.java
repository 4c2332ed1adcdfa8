/**
 * Finds, creates and transitions change tickets in Jira Cloud (API version 3) and Data Center (API version 2), and
 * maintains one comment per run. The client is generated from {@code src/main/openapi/jira.yaml}.
 */
package io.jenkins.plugins.greyrelease.jira;
