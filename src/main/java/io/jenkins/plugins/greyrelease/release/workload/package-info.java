/** The interface between the release engine and a kind of workload. */
package io.jenkins.plugins.greyrelease.release.workload;
