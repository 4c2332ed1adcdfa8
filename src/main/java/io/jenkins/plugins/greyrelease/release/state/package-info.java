/**
 * The state that a release stores in its clusters and nowhere else: labels, the record, pod template hashes and
 * operator commands. It is read by the next process after a crash, and by other versions of this program.
 */
package io.jenkins.plugins.greyrelease.release.state;
