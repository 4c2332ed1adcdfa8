/**
 * Fakes of the external systems that gates query. They run in virtual time behind Java's HTTP client, implement the API
 * parts that this project uses, and can inject failures.
 */
package io.jenkins.plugins.greyrelease.simulator.service;
