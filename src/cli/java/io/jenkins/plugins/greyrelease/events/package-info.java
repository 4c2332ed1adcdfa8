/** {@code grey events}: reports to other systems when pods start and end. */
package io.jenkins.plugins.greyrelease.events;
