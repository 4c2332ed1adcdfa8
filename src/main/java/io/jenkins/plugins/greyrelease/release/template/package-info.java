/**
 * Computes the pod template of a release from a new image, or from a manifest merged as by {@code kubectl apply}. Pure.
 */
package io.jenkins.plugins.greyrelease.release.template;
