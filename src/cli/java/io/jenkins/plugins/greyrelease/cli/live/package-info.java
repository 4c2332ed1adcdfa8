/** Work with real clusters from the command line. */
package io.jenkins.plugins.greyrelease.cli.live;
