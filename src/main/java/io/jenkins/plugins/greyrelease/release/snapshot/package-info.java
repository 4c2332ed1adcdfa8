/**
 * The state of an app in one cluster at one moment, from caches or a live read, and its interpretation for a release.
 */
package io.jenkins.plugins.greyrelease.release.snapshot;
