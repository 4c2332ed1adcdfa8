/**
 * Notifications about runs and their releases: the interfaces, and signed webhooks that preserve order, retry, and
 * never delay a release.
 */
package io.jenkins.plugins.greyrelease.notify;
