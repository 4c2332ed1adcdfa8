/** Makes image layers from files, on the machine that has the files. */
package io.jenkins.plugins.greyrelease.image.layer;
