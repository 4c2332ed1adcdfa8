/**
 * An in-memory API server with Kubernetes semantics, its controllers' caches, its client, and the loading of manifests.
 */
package io.jenkins.plugins.greyrelease.simulator.apiserver;
