/**
 * Read-only views for users: which version runs where, why a release is waiting, and who did what. All data comes from
 * the clusters, so the command line and Jenkins pages agree. Start reading at {@code ReleaseOverview}.
 */
package io.jenkins.plugins.greyrelease.release.overview;
