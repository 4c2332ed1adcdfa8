/** The catalog of all steps, and the clients for the external services that they use. */
package io.jenkins.plugins.greyrelease.step.catalog;
