/**
 * Waits for SonarQube quality gates without holding a thread. The server is polled, and a signed webhook triggers an
 * immediate poll.
 *
 * <p>SonarQube's own client builds the requests and parses the responses. The {@code http} package sends them.
 */
package io.jenkins.plugins.greyrelease.sonar;
