/** The {@code grey} command, with one class for each subcommand. */
package io.jenkins.plugins.greyrelease.cli;
