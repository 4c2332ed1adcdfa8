/** Shared caches of cluster objects, maintained with list and watch. */
package io.jenkins.plugins.greyrelease.kube.informer;
