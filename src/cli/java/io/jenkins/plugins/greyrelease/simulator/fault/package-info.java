/**
 * Fault injection: clusters that are down, slow or return errors, and processes that die between two calls. All faults
 * decorate the {@code kube} client interface, so the code under test needs no hooks.
 */
package io.jenkins.plugins.greyrelease.simulator.fault;
