/** Compares the metrics of an app's two versions over the same period. */
package io.jenkins.plugins.greyrelease.metric;
