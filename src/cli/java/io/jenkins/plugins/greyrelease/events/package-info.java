/** Tells other systems which pods run where: {@code grey events}. */
package io.jenkins.plugins.greyrelease.events;
