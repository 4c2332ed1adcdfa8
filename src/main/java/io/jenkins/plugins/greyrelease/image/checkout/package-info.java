/**
 * Reads the origin of a Git checkout and the authors of its newest commits, from Git's own files if {@code git} is not
 * installed. Uses only plain Java, because it runs on the agent that has the files.
 */
package io.jenkins.plugins.greyrelease.image.checkout;
