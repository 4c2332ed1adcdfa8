/** {@code grey bench}: measurements that anybody can repeat. */
package io.jenkins.plugins.greyrelease.cli.bench;
