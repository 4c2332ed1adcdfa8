/** The report of a rehearsal: one human-readable HTML file that works offline. */
package io.jenkins.plugins.greyrelease.rehearsal.report;
