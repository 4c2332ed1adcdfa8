/** Identifies the versions of an app and chooses the target of a rollback. Pure. */
package io.jenkins.plugins.greyrelease.release.version;
