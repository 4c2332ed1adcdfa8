/** Checks whether a release may start, and determines where a release in progress resumes. */
package io.jenkins.plugins.greyrelease.release.preflight;
