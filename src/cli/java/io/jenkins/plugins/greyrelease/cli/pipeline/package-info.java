/** {@code grey run} of a Jenkinsfile over real clusters. */
package io.jenkins.plugins.greyrelease.cli.pipeline;
