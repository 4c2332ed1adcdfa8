package io.jenkins.plugins.greyrelease.release;

/**
 * The image change of a release in one cluster.
 *
 * @param from the images that change, separated by spaces; all images if none changes
 * @param to the new images
 */
public record ImageChange(String from, String to) {}
