/** Compiles a Jenkinsfile and its libraries. */
package io.jenkins.plugins.greyrelease.pipeline.groovy;
