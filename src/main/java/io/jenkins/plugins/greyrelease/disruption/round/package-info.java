/** Plans which nodes may be out of service together in each round of a drain. Performs no I/O. */
package io.jenkins.plugins.greyrelease.disruption.round;
