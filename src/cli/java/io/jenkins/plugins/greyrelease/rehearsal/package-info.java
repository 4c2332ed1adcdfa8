/**
 * Runs a pipeline against simulated clusters in virtual time. Contains the options, the run itself and its recording.
 */
package io.jenkins.plugins.greyrelease.rehearsal;
