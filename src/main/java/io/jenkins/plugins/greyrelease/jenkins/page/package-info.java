/** Pages that show and control the releases of a run, a job or the whole controller. */
package io.jenkins.plugins.greyrelease.jenkins.page;
