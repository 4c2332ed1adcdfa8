/** Runs a Jenkinsfile on groovy-cps without Jenkins, in the real or virtual time of its scheduler. */
package io.jenkins.plugins.greyrelease.pipeline;
