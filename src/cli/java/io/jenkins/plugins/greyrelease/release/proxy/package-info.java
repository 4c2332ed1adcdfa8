/** Rules for proxies, with the addresses of pods: followed in a cluster, served over HTTP, written into a file. */
package io.jenkins.plugins.greyrelease.release.proxy;
