/** Finds what is wrong with a Jenkinsfile before it runs. */
package io.jenkins.plugins.greyrelease.pipeline.check;
