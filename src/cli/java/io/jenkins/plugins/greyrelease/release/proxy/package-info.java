/** Proxy rules with resolved pod addresses: watched in a cluster, served over HTTP, and written to a file. */
package io.jenkins.plugins.greyrelease.release.proxy;
