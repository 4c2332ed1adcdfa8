/**
 * Compares the resource usage of apps over a week with their requests, and recommends new requests. Only {@link
 * io.jenkins.plugins.greyrelease.capacity.CapacitySurvey} reads from clusters and metrics servers; the calculations are
 * pure.
 */
package io.jenkins.plugins.greyrelease.capacity;
