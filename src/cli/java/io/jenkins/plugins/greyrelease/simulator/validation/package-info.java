/** Applies the API server's defaults and validation rules to objects. */
package io.jenkins.plugins.greyrelease.simulator.validation;
