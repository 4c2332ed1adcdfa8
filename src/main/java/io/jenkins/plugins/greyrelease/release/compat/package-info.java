/** Readers of what earlier versions stored. */
package io.jenkins.plugins.greyrelease.release.compat;
