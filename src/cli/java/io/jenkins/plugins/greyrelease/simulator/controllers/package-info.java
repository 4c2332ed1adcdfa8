/** Shared infrastructure for simulated controllers, and the controllers for endpoints, Jobs and disruption budgets. */
package io.jenkins.plugins.greyrelease.simulator.controllers;
