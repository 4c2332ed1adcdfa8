/**
 * Manages the releases of a Jenkins controller. A run starts a release, which is stored on disk and runs to completion
 * even if the run stops waiting for it.
 */
package io.jenkins.plugins.greyrelease.jenkins.release;
