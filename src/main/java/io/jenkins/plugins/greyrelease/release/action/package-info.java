/**
 * The goals of a release in one cluster, and the individual writes that reach them. This package holds plain values and
 * makes no API calls.
 */
package io.jenkins.plugins.greyrelease.release.action;
