/** The client for real API servers. It is built on fabric8's models and HTTP client, both of which Jenkins ships. */
package io.jenkins.plugins.greyrelease.kube.client;
