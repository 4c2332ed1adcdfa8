/** Copies images from one registry to others, and verifies that they have arrived. */
package io.jenkins.plugins.greyrelease.image.copy;
