/** Strict parsing of Kubernetes manifests in YAML and JSON. Every problem is reported with its file and line. */
package io.jenkins.plugins.greyrelease.manifest;
