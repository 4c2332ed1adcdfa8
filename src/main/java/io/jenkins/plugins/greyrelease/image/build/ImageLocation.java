package io.jenkins.plugins.greyrelease.image.build;

import io.jenkins.plugins.greyrelease.image.ImageRef;
import io.jenkins.plugins.greyrelease.image.Registry;

/**
 * The location from which a base image is read.
 *
 * @param image the reference to request: the base image itself, or its substitute in a rehearsal
 */
public record ImageLocation(Registry registry, ImageRef image) {}
