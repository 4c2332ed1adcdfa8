/**
 * Pure functions that decide the next action, in one cluster ({@code RolloutDecision}) and across the fleet
 * ({@code FleetDecision}).
 */
package io.jenkins.plugins.greyrelease.release.decide;
