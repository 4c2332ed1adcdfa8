/**
 * Readers of what earlier versions stored. Format 1 is the format of commit {@code da4ad3d}, and format 2 that of
 * commit {@code 93587392}.
 */
package io.jenkins.plugins.greyrelease.release.compat;
