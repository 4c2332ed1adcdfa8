/** The interfaces and values through which steps interact with a pipeline that runs without Jenkins. */
package io.jenkins.plugins.greyrelease.pipeline.spi;
