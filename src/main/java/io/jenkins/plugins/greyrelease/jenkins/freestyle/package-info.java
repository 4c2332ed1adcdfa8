/**
 * Build steps for freestyle jobs. They block an executor while they wait. As with a Pipeline, the controller owns the
 * release, which continues even if the build no longer exists.
 */
package io.jenkins.plugins.greyrelease.jenkins.freestyle;
