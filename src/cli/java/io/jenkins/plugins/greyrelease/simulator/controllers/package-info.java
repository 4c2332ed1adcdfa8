/** What the controllers of a simulated cluster share; endpoints, Jobs and disruption budgets. */
package io.jenkins.plugins.greyrelease.simulator.controllers;
