/**
 * The single entry point for parsing YAML and JSON into nodes with source positions. The reader decides what a scalar
 * means: {@code KubernetesValues} for files that kubectl would read, and {@code YamlFields} for this project's own
 * files.
 */
package io.jenkins.plugins.greyrelease.yaml;
