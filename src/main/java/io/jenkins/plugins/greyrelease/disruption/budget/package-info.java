/** Evaluates PodDisruptionBudgets, finds problems with them and plans repairs. Performs no I/O. */
package io.jenkins.plugins.greyrelease.disruption.budget;
