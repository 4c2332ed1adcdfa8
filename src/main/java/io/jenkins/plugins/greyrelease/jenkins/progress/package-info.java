/** Renders the facts on which users decide about a release. The run page and the approval page both show them. */
package io.jenkins.plugins.greyrelease.jenkins.progress;
