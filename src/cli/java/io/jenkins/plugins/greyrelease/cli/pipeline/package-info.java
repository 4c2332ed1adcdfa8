/** Runs a Jenkinsfile against real clusters for {@code grey run}. */
package io.jenkins.plugins.greyrelease.cli.pipeline;
