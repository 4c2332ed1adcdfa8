/** Jenkins' own steps and directives in such a run. */
package io.jenkins.plugins.greyrelease.pipeline.steps;
