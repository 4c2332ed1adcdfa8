/** The {@code buildImage}, {@code buildBaseImage} and {@code harborSync} steps. */
package io.jenkins.plugins.greyrelease.step.image;
