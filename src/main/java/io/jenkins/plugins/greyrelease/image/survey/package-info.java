/**
 * Reports which application is built on which base image, from the images that run in the clusters, the bases that they
 * declare, and the available versions of those bases. Read-only.
 */
package io.jenkins.plugins.greyrelease.image.survey;
