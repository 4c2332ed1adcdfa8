/** Localizes pages to the user's language and time zone. Logs and records are in English, with times in UTC. */
package io.jenkins.plugins.greyrelease.jenkins.reader;
