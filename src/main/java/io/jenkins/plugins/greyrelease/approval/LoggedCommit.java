package io.jenkins.plugins.greyrelease.approval;

import java.util.Optional;

/**
 * A commit in the Jenkins changelog.
 *
 * @param id the id in the version control system
 * @param user the author according to Jenkins; empty if unknown to the security realm
 */
public record LoggedCommit(String id, Optional<String> user) {}
