/** The trace of a rehearsal as immutable values, and the human-readable findings derived from it. */
package io.jenkins.plugins.greyrelease.rehearsal.trace;
