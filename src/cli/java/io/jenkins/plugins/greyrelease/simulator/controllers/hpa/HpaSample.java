package io.jenkins.plugins.greyrelease.simulator.controllers.hpa;

import java.time.Duration;
import java.time.Instant;

/**
 * One sample of a pod's metric.
 *
 * @param milli thousandths of the metric's unit; millicores for CPU
 * @param at the time of the sample
 * @param window the period over which it was averaged
 */
record HpaSample(long milli, Instant at, Duration window) {}
