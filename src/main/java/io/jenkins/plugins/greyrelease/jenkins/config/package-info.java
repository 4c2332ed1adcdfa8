/**
 * Configuration by administrators and job owners: the fleet on the system page, permissions, folder restrictions and
 * job defaults. The classes that Jenkins binds contain no validation rules. Their entries are converted to the same
 * values that {@link io.jenkins.plugins.greyrelease.kube.fleet.FleetReader} reads from {@code fleet.yaml}.
 */
package io.jenkins.plugins.greyrelease.jenkins.config;
