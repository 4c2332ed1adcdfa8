/** The fleet configuration: parsing of {@code fleet.yaml}, its value types, and cluster selection. */
package io.jenkins.plugins.greyrelease.kube.fleet;
