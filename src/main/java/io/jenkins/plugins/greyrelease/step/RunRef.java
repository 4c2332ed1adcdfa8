package io.jenkins.plugins.greyrelease.step;

/**
 * The run that a step is part of.
 *
 * @param id identifies the run and stays the same after a restart, such as {@code shop/release#12}
 * @param url the URL of the run's page, or empty if it has none
 */
public record RunRef(String id, String url) {}
