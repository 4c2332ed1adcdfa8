/** {@code grey bench}: reproducible benchmarks. */
package io.jenkins.plugins.greyrelease.cli.bench;
