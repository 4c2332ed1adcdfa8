/** Jenkins' standard steps and directives, for pipelines that run without Jenkins. */
package io.jenkins.plugins.greyrelease.pipeline.steps;
