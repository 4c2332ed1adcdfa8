/** Readers for the data that earlier versions stored, in format 1 and format 2. */
package io.jenkins.plugins.greyrelease.release.compat;
