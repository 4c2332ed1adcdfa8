/**
 * Builds images from Dockerfiles in a Kubernetes Job: creates the Job and its objects, watches it, and explains its
 * failures.
 */
package io.jenkins.plugins.greyrelease.image.dockerfile;
