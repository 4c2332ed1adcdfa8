/** What a step has to do with such a run. */
package io.jenkins.plugins.greyrelease.pipeline.spi;
