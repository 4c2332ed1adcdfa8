/**
 * Interfaces for time, randomness and threads, with {@code LiveScheduler} and {@code RandomIds} as the real
 * implementations.
 */
package io.jenkins.plugins.greyrelease.runtime;
