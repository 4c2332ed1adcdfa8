/** Defaults and rules of objects, as the API server has them. */
package io.jenkins.plugins.greyrelease.simulator.validation;
