/** {@code grey init}, which writes the configuration for a repository. */
package io.jenkins.plugins.greyrelease.cli.init;
