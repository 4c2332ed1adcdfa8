/** Runs and displays releases on real clusters from the command line. */
package io.jenkins.plugins.greyrelease.cli.live;
