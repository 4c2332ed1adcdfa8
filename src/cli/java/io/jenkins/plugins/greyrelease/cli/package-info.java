/** The {@code grey} command: one class for each of its commands. */
package io.jenkins.plugins.greyrelease.cli;
