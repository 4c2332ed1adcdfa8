package io.jenkins.plugins.greyrelease.release.traffic;

/** Identifies a parent Gateway of a route. */
public record GatewayName(String namespace, String name) {}
