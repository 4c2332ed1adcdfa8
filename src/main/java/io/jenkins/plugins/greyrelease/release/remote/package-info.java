/** Finds releases that another process owns, and sends them commands through labels. */
package io.jenkins.plugins.greyrelease.release.remote;
