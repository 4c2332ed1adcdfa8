/** Runs a Jenkinsfile without Jenkins, on groovy-cps, in whatever time its scheduler has. */
package io.jenkins.plugins.greyrelease.pipeline;
